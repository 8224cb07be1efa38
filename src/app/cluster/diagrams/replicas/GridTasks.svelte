<!-- @component Draws rows of task cells: either a node's tasks, or the tasks that aren't assigned yet. -->
<script lang="ts">
	import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
	import TaskCell from '../glyphs/TaskCell.svelte';
	import type { Cell } from './grid-cells.ts';
	import { translate } from '../motion.ts';

	interface Props {
		cells: readonly Cell[];
		texts: ClusterTexts;
		/** ID prefix of the diagram's SVG patterns (see Patterns.svelte). */
		patterns: string;
	}

	let { cells, texts, patterns }: Props = $props();
</script>

{#each cells as cell (cell.task.id)}
	{@const { task, layout, at } = cell}
	<g
		class="cell"
		transform={translate(at)}
		data-mark="task {task.id}"
		data-task={task.id}
		data-state={task.state}
		data-seq={task.seq}
		data-machine={task.node || undefined}
		role="graphics-symbol"
		aria-label={texts.replicas.brief(task)}><TaskCell {task} {layout} {patterns} /></g
	>
{/each}

<style>
	.cell {
		outline: none;
		cursor: pointer;
	}

	.cell:global([data-pointed]) {
		outline: 2px solid var(--honey);
		outline-offset: 1px;
	}

	.cell:global([data-pointed]) > :global(.body) {
		stroke-width: 2.4;
	}

	.cell:focus-visible {
		outline: 2px solid var(--focus);
		outline-offset: 1.5px;
	}
</style>
