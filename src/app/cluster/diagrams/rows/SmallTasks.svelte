<!-- @component Draws the tasks at the right end of the rows. Replicas has their menus and their text version. -->
<script lang="ts">
	import { fromAction } from 'svelte/attachments';
	import Labels from '../glyphs/Labels.svelte';
	import Patterns from '../glyphs/Patterns.svelte';
	import { progressOf, taskStyle } from '../glyphs/task-style.ts';
	import TaskBox from '../glyphs/TaskBox.svelte';
	import { glide, translate } from '../motion.ts';
	import type { SmallTasks } from './small-tasks.ts';

	let { tasks, moves }: { tasks: SmallTasks; moves: boolean } = $props();
	const uid = $props.id();
</script>

<g aria-hidden="true">
	<Patterns id={uid} />
	{#each tasks.boxes as { task, x, y, width, height, labels } (task.id)}
		<g transform={translate({ x, y })} data-small-task={task.name} {@attach fromAction(glide, () => ({ x, y, moves }))}>
			<TaskBox
				{width}
				{height}
				look={taskStyle(task)}
				order={task.order}
				progress={progressOf(task)}
				{labels}
				patterns={uid}
			/>
		</g>
	{/each}
	<Labels labels={tasks.labels} />
</g>

<style>
	g {
		pointer-events: none;
	}
</style>
