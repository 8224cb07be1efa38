<!-- @component A task or plain container in the Replicas diagram, which can be focused and has a menu. -->
<script lang="ts">
	import { fromAction } from 'svelte/attachments';
	import StateIcon from '../glyphs/StateIcon.svelte';
	import { progressOf, taskStyle } from '../glyphs/task-style.ts';
	import TaskBox from '../glyphs/TaskBox.svelte';
	import type { Box } from '../layout/boxes.ts';
	import { glide, outlineChange, translate, type Point } from '../motion.ts';
	import type { TaskItem } from './seats.ts';
	import { travel } from '../travel.ts';

	interface Props {
		place: TaskItem & Box;
		label: string;
		moves: boolean;
		reduced: boolean;
		/** Returns the way on which a task that has just appeared comes to its place, if it should be animated. */
		routeOf: (place: TaskItem & Box) => Point[] | undefined;
		/** ID prefix of the diagram's SVG patterns (see Patterns.svelte). */
		patterns: string;
	}

	let { place, label, moves, reduced, routeOf, patterns }: Props = $props();
	let { task, width, height, labels, iconX, emphasis, hasRing, size } = $derived(place);
	let look = $derived(taskStyle(task));
</script>

<g
	class="task {emphasis} {look}"
	transform={translate(place)}
	data-mark="{task.isPlain ? 'container' : 'task'} {task.id}"
	data-task={task.isPlain ? undefined : task.id}
	data-service={task.service || undefined}
	data-state={task.isPlain ? undefined : task.state}
	data-seq={task.seq}
	data-machine={task.node || undefined}
	role="graphics-symbol"
	aria-label={label}
	{@attach fromAction(glide, () => ({ x: place.x, y: place.y, moves }))}
	{@attach fromAction(outlineChange, () => ({ key: `${task.state} ${task.desired} ${task.health}`, reduced }))}
>
	<g {@attach fromAction(travel, () => routeOf(place))}>
		{#if hasRing}
			<rect class="glow" x="-2" y="-2" width={width + 4} height={height + 4} rx={Math.min(6, height / 3)} />
		{/if}
		<TaskBox
			{width}
			{height}
			{look}
			order={task.order}
			progress={progressOf(task)}
			{labels}
			isQuiet={size === 'small' && emphasis !== 'subject'}
			{patterns}
		/>
		{#if iconX !== undefined}
			<g class="icon" transform="translate({iconX} {height / 2}) scale(.85)">
				<StateIcon state={task.state} health={task.health} />
			</g>
		{/if}
	</g>
	<rect class="ring" x="-2.5" y="-2.5" width={width + 5} height={height + 5} rx="6" />
</g>

<style>
	.task {
		outline: none;
		cursor: pointer;
	}

	.dim {
		opacity: 0.35;
	}

	.glow {
		fill: none;
		stroke: var(--honey);
		stroke-width: 3;
	}

	.icon {
		color: var(--ink);
	}

	.solid .icon {
		color: var(--panel);
	}

	.failed .icon {
		color: var(--bad-ink);
	}

	.ring {
		display: none;
		fill: none;
		stroke: var(--ink);
		stroke-width: 1.4;
	}

	.task:global([data-changed]) > .ring,
	.task:focus-visible > .ring {
		display: inline;
	}

	.task:focus-visible > .ring {
		stroke: var(--focus);
		stroke-width: 2;
	}
</style>
