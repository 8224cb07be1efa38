<!--
	@component Draws a large cluster as a grid of nodes, with one cell per task and a legend that counts the tasks in
	each state.
-->
<script lang="ts">
	import { groupBy } from '../../../../core/view/group-by.ts';
	import { awaitedBy, type ReplicasViewModel } from '../../../../core/view/replicas/replicas.ts';
	import { replicasText } from '../../../../languages/narration/text-alternative.ts';
	import { CLUSTER_TEXTS } from '../../../../languages/narration/cluster-texts.ts';
	import { coarseTime, type DrawingProps } from '../diagram-props.ts';
	import Drawing from '../frame/Drawing.svelte';
	import Patterns from '../glyphs/Patterns.svelte';
	import GridNode from './GridNode.svelte';
	import { isNewTask } from '../glyphs/task-style.ts';
	import GridTasks from './GridTasks.svelte';
	import GridTip from './GridTip.svelte';
	import { inBatches } from '../frame/in-batches.svelte.ts';
	import { reuseUnchanged, reuseIfEqual } from '../frame/reuse-unchanged.ts';
	import { gridCells } from './grid-cells.ts';
	import { nodeGrid, oldestFirst, cellPosition, type CellLayout } from './node-grid.ts';
	import { translate } from '../motion.ts';
	import ReplicasServices from './ReplicasServices.svelte';
	import ReplicasVisitors from './ReplicasVisitors.svelte';
	import { measuredSize, availableSpace } from '../frame/size.svelte.ts';
	import { MotionState } from '../frame/motion-state.svelte.ts';
	import { tallyKey } from './task-tally.ts';
	import TaskTally from './TaskTally.svelte';

	let { view, now, speed, size, language, onfocus, onmenu }: DrawingProps<ReplicasViewModel> = $props();
	const uid = $props.id();
	const motion = new MotionState();
	// svelte-ignore state_referenced_locally
	const space = availableSpace(size, 1050, 340);
	let { width, height } = $derived(space);
	const bands = measuredSize(0, 60);
	let picture = $state<HTMLElement>();
	let last: ReplicasViewModel | undefined;
	let shown = $derived((last = reuseUnchanged(last, oldestFirst(view))));
	let texts = $derived(CLUSTER_TEXTS[language]);
	let t = $derived(texts.replicas);
	let peek = $derived(size === 'peek');
	let sentence = $derived(replicasText(view, language).sentence);
	let withContainers = $derived(
		view.columns.flatMap(({ mark, containers }) => (containers.length > 0 ? mark.machine : []))
	);
	let textNow = $derived(coarseTime(now, speed));
	let grid = $derived(nodeGrid(shown, size, { width, height: Math.max(60, height - bands.height) }));
	/** Reuse the previous cell layout if it's unchanged, because a new object would re-render every task. */
	let lastLayout: CellLayout | undefined;
	let layout = $derived((lastLayout = reuseIfEqual(lastLayout, grid.task)));
	const placeOf = (key: string) => grid.nodes.get(key)!;
	const CELLS_PER_FRAME = 50;
	const drawn = inBatches(() => gridCells(shown, layout, grid.waiting?.perRow ?? 1), CELLS_PER_FRAME);
	let cells = $derived(groupBy(drawn.current.values(), ({ column }) => column));

	/** If there are more replacement tasks than this, none of them are highlighted. */
	const MAX_HIGHLIGHTED = 40;
	/** Positions of the tasks to highlight because they've just replaced another task. */
	let fresh = $derived.by(() => {
		if (peek) return [];
		const found = shown.columns.flatMap(({ key, tasks }) =>
			tasks.flatMap((task, i) => {
				if (!task.replaces || !isNewTask(task, textNow, speed)) return [];
				const [node, place] = [placeOf(key), cellPosition(i, layout)];
				return [{ id: task.id, x: node.x + grid.pad + place.x, y: node.y + grid.head + grid.pad + place.y }];
			})
		);
		return found.length > MAX_HIGHLIGHTED ? [] : found;
	});

	/** Focuses the next task that matches the legend entry `key`, wrapping around at the end. */
	function findNext(key: string): void {
		const tasks = [...shown.columns.flatMap((column) => column.tasks), ...shown.waiting];
		const at = tasks.findIndex(({ id }) => id === lastFound);
		const next = [...tasks.slice(at + 1), ...tasks.slice(0, at + 1)].find((task) => tallyKey(task) === key);
		const mark = next && picture?.querySelector<SVGElement>(`[data-task="${CSS.escape(next.id)}"]`);
		if (!mark) return;
		lastFound = next.id;
		mark.tabIndex = -1;
		mark.focus();
		mark.scrollIntoView({ block: 'nearest', inline: 'nearest' });
	}
	let lastFound = '';
</script>

<div class="replicas {size}" use:space.observe use:motion.observe>
	<div use:bands.observe>
		{#if !peek}<ReplicasVisitors {view} space={width} {texts} {onfocus} {onmenu} />{/if}
		<div class="bands">
			<ReplicasServices
				view={shown}
				{texts}
				patterns={uid}
				detail={peek ? 'least' : size === 'phone' ? 'less' : 'most'}
			/>
			{#if !peek}<TaskTally {shown} {texts} patterns={uid} onfind={findNext} />{/if}
		</div>
		{#if !peek && withContainers.length > 0}<p>{t.gridContainers(withContainers)}</p>{/if}
		{#if !peek && view.images}<p>{t.gridImages}</p>{/if}
	</div>
	<div class="picture" bind:this={picture}>
		<Drawing name={t.name} {sentence} width={grid.width} height={grid.height} {peek} {onfocus} {onmenu}>
			<Patterns id={uid} />
			{#each shown.columns as column (column.key)}
				<g transform={translate(placeOf(column.key))}>
					<GridNode
						{column}
						width={grid.nodeWidth}
						height={placeOf(column.key).height}
						head={grid.head}
						pad={grid.pad}
						cells={cells.get(column.key) ?? []}
						{texts}
						patterns={uid}
						reduced={motion.reduced}
					/>
				</g>
			{/each}
			{#if grid.waiting}
				{@const title = t.waiting[awaitedBy(shown.waiting, shown)]}
				<text x={grid.waiting.x} y={grid.waiting.y - 8}>{title}</text>
				<g role="group" aria-label={title} transform={translate(grid.waiting)}>
					<GridTasks cells={cells.get(undefined) ?? []} {texts} patterns={uid} />
				</g>
			{/if}
			{#each fresh as { id, x, y } (id)}
				{#each ['new-outline', 'new'] as kind (kind)}
					<rect class={kind} x={x - 2} y={y - 2} width={layout.width + 4} height={layout.height + 4} rx="4" />
				{/each}
			{/each}
		</Drawing>
		{#if picture && !peek}<GridTip {picture} view={shown} {texts} now={textNow} />{/if}
	</div>
</div>

<style>
	p {
		padding: 0 14px 4px;
		color: var(--ink-2);
		font-size: 12px;
	}

	.bands {
		padding: 0.375rem 0.875rem 0.25rem;
	}

	.peek .bands {
		padding: 0 0.5rem 0.125rem;
	}

	.picture {
		position: relative;
	}

	.new,
	.new-outline {
		fill: none;
		stroke: var(--honey);
		stroke-width: 2.4;
		pointer-events: none;
	}

	.new-outline {
		stroke: var(--outline);
		stroke-width: 3.6;
	}

	text {
		fill: var(--ink-2);
		font: 600 12px/1 var(--sans);
	}
</style>
