<!--
	@component Draws each node as a column (or a row on narrow screens) that contains its tasks and volumes. Ended tasks
	are in a collapsible list. The simulated visitors and the services are shown above the nodes.
-->
<script lang="ts">
	import { SvelteSet } from 'svelte/reactivity';
	import { boxesOf, type ReplicasViewModel, type TaskMark } from '../../../../core/view/replicas/replicas.ts';
	import { replicasText } from '../../../../languages/narration/text-alternative.ts';
	import { CLUSTER_TEXTS } from '../../../../languages/narration/cluster-texts.ts';
	import { coarseTime, type DrawingProps } from '../diagram-props.ts';
	import Drawing from '../frame/Drawing.svelte';
	import { enlarger } from '../frame/enlarge.ts';
	import Patterns from '../glyphs/Patterns.svelte';
	import TaskBox from '../glyphs/TaskBox.svelte';
	import { isNewTask } from '../glyphs/task-style.ts';
	import { columnLayout, type ColumnForm, type ColumnLayout, type PlacedColumn } from './columns.ts';
	import { appear, glide, leave, outlineChange, translate } from '../motion.ts';
	import { IMAGES } from '../lazy.ts';
	import ReplicasNode from './ReplicasNode.svelte';
	import ReplicasServices from './ReplicasServices.svelte';
	import ReplicasVisitors from './ReplicasVisitors.svelte';
	import ReplicasVolumes from './ReplicasVolumes.svelte';
	import { measuredSize, availableSpace } from '../frame/size.svelte.ts';
	import { MotionState } from '../frame/motion-state.svelte.ts';

	interface Props extends DrawingProps<ReplicasViewModel> {
		/** True if the panel is a wide, short strip. Ended tasks and some labels are then omitted. */
		isLow: boolean;
	}

	/** Minimum panel width, in px, for drawing nodes as columns instead of rows. */
	const COLUMNS_FROM = 520;
	/**
	 * An unassigned task is only shown after it has waited for this many ms. Most tasks are assigned sooner, and showing
	 * them would make the layout jump.
	 */
	const NOTICEABLE_MS = 500;
	/**
	 * Sizes on the stage, in px: the width that a node keeps when it's enlarged, the height up to which the nodes are
	 * stretched, and the margin below them.
	 */
	const STAGE = { column: 176, height: 420, margin: 8 };

	let { view, now, speed, playing, size, isLow, language, onfocus, onmenu }: Props = $props();
	const uid = $props.id();
	const motion = new MotionState();
	// svelte-ignore state_referenced_locally
	const space = availableSpace(size, size === 'phone' ? 390 : 1050, 340);
	const bands = measuredSize(0, 38);
	const open = new SvelteSet<string>();
	let texts = $derived(CLUSTER_TEXTS[language]);
	let t = $derived(texts.replicas);
	let moves = $derived(motion.canAnimate(speed));
	let sentence = $derived(replicasText(view, language).sentence);
	let textNow = $derived(coarseTime(now, speed));
	let form = $derived<ColumnForm>(isLow ? 'low' : space.width < COLUMNS_FROM ? 'rows' : 'columns');
	let shown = $derived.by(() => {
		if (view.waiting.length === 0 || !playing || speed < 1) return view;
		const waiting = view.waiting.filter(({ err, createdAt }) => err !== '' || textNow - createdAt >= NOTICEABLE_MS);
		return { ...view, waiting };
	});
	let details = $derived(IMAGES.loaded);
	let images = $derived(view.images && details?.imagePlacer(view.images, texts));
	const enlarge = enlarger();
	let layout = $derived.by(() => {
		const options = { form, height: space.height - bands.height, open, texts, images };
		if (!space.isStage || form !== 'columns')
			return { ...columnLayout(shown, { ...options, width: space.width }), zoom: 1 };
		const layoutAt = (width: number, minHeight = 0): ColumnLayout =>
			columnLayout(shown, { ...options, width, minHeight, isTall: width < space.width });
		const reserved = bands.height + STAGE.margin;
		const { width, zoom } = enlarge(
			space,
			{ minWidth: Math.max(2, view.columns.length) * STAGE.column, reserved },
			layoutAt
		);
		return { ...layoutAt(width, Math.min(STAGE.height, (space.height - reserved) / zoom)), zoom };
	});
	/** True if the nodes have nothing on them, which leaves their space to a large icon. */
	let isBare = $derived(
		space.isStage &&
			!view.images &&
			view.services.length === 0 &&
			view.columns.every((column) => boxesOf(column).length + column.history.length + column.volumes.length === 0)
	);
	let folded = $derived(view.columns.filter(({ key, history }) => history.length > 0 && !open.has(key)));

	/**
	 * Returns the possible texts for a task's state. While images are shown, a running task's text includes its image
	 * digest.
	 */
	function statesOf(task: TaskMark, isNew: boolean): string[] {
		const states = t.states(task, textNow, isNew);
		if (!view.images || !task.digest || task.state !== 'running') return states;
		return [`${states.at(-1)} @${task.digest}`, `@${task.digest}`, ...states];
	}

	function toggleAll(): void {
		if (folded.length > 0) for (const column of view.columns) open.add(column.key);
		else open.clear();
	}

	function toggle(key: string): void {
		if (!open.delete(key)) open.add(key);
	}
</script>

{#snippet boxes(column: PlacedColumn, label: string)}
	<g role="group" aria-label={label}>
		{#each column.tasks as place (place.task.id)}
			{@const { task, width, height } = place}
			{@const isNew = isNewTask(task, now, speed)}
			<g
				class="task"
				transform={translate(place)}
				data-mark="{task.isPlain ? 'container' : 'task'} {task.id}"
				data-task={task.isPlain ? undefined : task.id}
				data-state={task.isPlain ? undefined : task.state}
				data-seq={task.seq}
				data-machine={task.node || undefined}
				role="graphics-symbol"
				aria-label={t.label(task, textNow)}
				use:glide={{ x: place.x, y: place.y, moves, ms: 160 }}
				out:leave={{ moves }}
			>
				<g
					use:appear={{ moves }}
					use:outlineChange={{ key: `${task.state} ${task.desired} ${task.health}`, reduced: motion.reduced }}
				>
					<TaskBox {place} states={statesOf(task, isNew)} {isNew} patterns={uid} />
					<rect class="change" x="-2" y="-2" width={width + 4} height={height + 4} rx="6" />
				</g>
				<rect class="ring" x="-2.5" y="-2.5" width={width + 5} height={height + 5} rx="6.5" />
			</g>
		{/each}
	</g>
{/snippet}

<div class="replicas" class:low={isLow} use:space.observe use:motion.observe>
	<div use:bands.observe>
		<ReplicasVisitors {view} space={space.width} {texts} {onfocus} {onmenu} />
		<div class="bands">
			<ReplicasServices {view} {texts} patterns={uid} detail={form === 'columns' && !view.images ? 'most' : 'less'} />
			{#if view.earlier > 0 && form === 'columns'}
				<button class="button ghost small page-sized" onclick={toggleAll}
					>{folded.length > 0 ? t.showHistory : t.hideHistory}</button
				>
			{/if}
		</div>
	</div>
	<Drawing
		name={t.name}
		{sentence}
		width={layout.width}
		height={layout.height}
		zoom={layout.zoom}
		peek={false}
		{onfocus}
		{onmenu}
	>
		<Patterns id={uid} />
		{#each view.columns as column (column.key)}
			{@const { key, mark, history } = column}
			{@const place = layout.columns.get(key)!}
			<g class="column" use:appear={{ moves }}>
				<ReplicasNode node={column} {place} {isBare} {texts} reduced={motion.reduced} />
				{#if place.fold}
					{@const { width, height, text } = place.fold}
					<g
						class="fold"
						transform={translate(place.fold)}
						data-mark="fold {key}"
						role="button"
						aria-expanded={open.has(key)}
						aria-label="{mark.machine}, {t.earlier(history.length)}"
						tabindex="-1"
						onclick={() => toggle(key)}
						onkeydown={(event) => {
							if (event.key !== 'Enter' && event.key !== ' ') return;
							event.preventDefault();
							event.stopPropagation();
							toggle(key);
						}}
					>
						<rect class="hit" {width} {height} rx="3" />
						<path class="chevron" d={open.has(key) ? 'M4 8l4 4 4-4' : 'M6 6l4 4-4 4'} />
						<text x="18" y="14">{text}</text>
						<rect class="ring" x="-1" y="-1" width={width + 2} height={height + 2} rx="5" />
					</g>
				{/if}
				{@render boxes(place, mark.machine)}
				<ReplicasVolumes foot={place.foot} {texts} />
				{#if details && place.images}<details.ImageList rows={place.images} />{/if}
			</g>
		{/each}
		{#each layout.waiting as [reason, place] (reason)}
			<ReplicasNode node={undefined} {place} {texts} reduced={motion.reduced} />
			{@render boxes(place, place.head.labels[0]!.text)}
		{/each}
		{#each layout.registries as rows (rows.key)}
			{#if details}<details.ImageList {rows} isRegistry />{/if}
		{/each}
	</Drawing>
</div>

<style>
	.bands {
		display: flex;
		align-items: flex-end;
		gap: 0.75rem;
		padding: 0.375rem 0.75rem 0.25rem 0.875rem;
	}

	.low .bands {
		padding-block: 0.125rem 0;
	}

	.button {
		flex: none;
		height: 1.625rem;
		min-height: 0;
	}

	.task,
	.fold {
		outline: none;
		cursor: pointer;
	}

	text {
		fill: var(--ink-2);
		font: 500 12px/1 var(--sans);
	}

	.chevron {
		fill: none;
		stroke: var(--ink-2);
		stroke-width: 1.5;
		stroke-linecap: round;
		stroke-linejoin: round;
	}

	.fold .hit {
		fill: transparent;
	}

	.fold:hover .hit {
		fill: var(--hover);
	}

	.change,
	.ring {
		display: none;
		fill: none;
		stroke: var(--ink);
		stroke-width: 1.4;
	}

	.ring {
		stroke: var(--focus);
		stroke-width: 2;
	}

	.task :global(.changed > .change),
	.fold:focus-visible > .ring,
	.task:focus-visible > .ring {
		display: inline;
	}

	/* Hide the button in figures that aren't interactive. */
	:global(figure [inert]) button {
		display: none;
	}
</style>
