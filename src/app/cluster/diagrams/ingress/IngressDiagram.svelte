<!--
	@component Draws the path of one request across the machines' rows: from the client through ports, proxies and the
	routing mesh to a task.
-->
<script lang="ts">
	import { groupBy } from '../../../../core/view/group-by.ts';
	import type { IngressViewModel } from '../../../../core/view/ingress/ingress.ts';
	import { CLUSTER_TEXTS } from '../../../../languages/narration/cluster-texts.ts';
	import { ingressText } from '../../../../languages/narration/ingress-text.ts';
	import { isStrip, type DrawingProps } from '../diagram-props.ts';
	import Empty from '../frame/Empty.svelte';
	import Labels from '../glyphs/Labels.svelte';
	import Patterns from '../glyphs/Patterns.svelte';
	import { rowOf, type FrameRow } from '../rows/frame.ts';
	import { subtitlesOf } from '../rows/row-head.ts';
	import { RowSpace } from '../rows/row-space.svelte.ts';
	import Row from '../rows/Row.svelte';
	import Rows from '../rows/Rows.svelte';
	import SmallTasks from '../rows/SmallTasks.svelte';
	import { ingressLayout } from './ingress-layout.ts';
	import IngressChoice from './IngressChoice.svelte';
	import IngressGate from './IngressGate.svelte';
	import IngressRequest from './IngressRequest.svelte';
	import IngressStop from './IngressStop.svelte';

	interface Props extends DrawingProps<IngressViewModel> {
		/** Called when the user selects another request or port. If undefined, the drop-down is hidden. */
		onshow?: (key: string) => void;
	}

	/** The height of the drop-down with its margin, in px. It's higher for a finger. */
	const CHOICE = { pointer: 32, finger: 52 };

	let { view, speed, playing, size, language, still, onfocus, onmenu, onshow }: Props = $props();
	const uid = $props.id();
	// svelte-ignore state_referenced_locally
	const space = new RowSpace(size, () => (still?.frames ?? [view]).map(({ replicas }) => replicas));
	let texts = $derived(CLUSTER_TEXTS[language]);
	let moves = $derived(space.moves(speed));
	/** The strip above a phone's lesson has no room for the drop-down. The enlarged diagram has it. */
	let hasChoice = $derived(
		onshow !== undefined && !still && view.last.length + view.ports.length > 1 && !isStrip(size, space.available.height)
	);
	let reserved = $derived(hasChoice ? CHOICE[size === 'phone' ? 'finger' : 'pointer'] : 0);
	let layout = $derived(ingressLayout(view, { ...space.box, texts, still, reserved }));
	let { flight } = $derived(layout.view);
	let stops = $derived(groupBy(layout.stops, ({ stop }) => rowOf(layout.frame, stop.machine)?.key ?? ''));

	function labelOf({ node: { mark } }: FrameRow): string {
		const { labels = [], cards = [] } = view.access[mark.machine] ?? {};
		const { networks, rules } = texts.ingress.access;
		const details = cards.flatMap((card) => [`${networks[card.network]} ${card.name} ${card.address}`, rules(card)]);
		return [texts.machine.label(mark), ...labels, ...details].join(texts.comma);
	}
</script>

{#snippet stopsIn(key: string)}
	{#each stops.get(key) ?? [] as place (place.stop.key)}<IngressStop {place} {flight} {texts} patterns={uid} />{/each}
{/snippet}

{#if view.replicas.nodeRows.length === 0}
	<Empty {...texts.ingress.noSwarm} />
{:else}
	{@const { frame, panel } = layout}
	<Rows
		view="ingress"
		sentence={ingressText(view, language).sentence}
		{space}
		{frame}
		height={layout.height}
		cluster={view.replicas}
		{texts}
		{onfocus}
		{onmenu}
	>
		<Patterns id={uid} />
		<rect class="panel" x={panel.x} y={panel.y} width={panel.width} height={panel.height} rx="6" />
		{@render stopsIn('')}
		{#each frame.rows as row (row.key)}
			{@const { machine } = row.node.mark}
			<g role="group" aria-label={machine}>
				<Row
					{row}
					head={frame.head}
					subtitles={subtitlesOf(row.node, texts)}
					label={labelOf(row)}
					role="img"
					emphasis={layout.dimmed.includes(machine) ? 'dim' : 'usual'}
					{moves}
					reduced={space.motion.reduced}
				/>
				{@render stopsIn(row.key)}
			</g>
		{/each}
		<SmallTasks tasks={layout.small} {moves} />
		<!-- The description and the marks' own labels say the same as these lines and words. -->
		<g class="drawn" aria-hidden="true">
			{#if layout.wire}<path class="wire" d={layout.wire} />{/if}
			{#each layout.traffic as { d, width, end, hasFailed }, i (i)}
				<path class="traffic" class:failed={hasFailed} {d} stroke-width={width} />
				{#if hasFailed}<path class="cross" d="M{end.x - 4} {end.y - 4}l8 8m0-8l-8 8" />{/if}
			{/each}
			<Labels labels={[...panel.labels, ...panel.outcome, ...layout.labels, ...layout.reason]} />
			{#if flight}<IngressRequest
					{flight}
					hops={layout.hops}
					moment={still?.moments[still.index]}
					moves={moves && (playing || still !== undefined)}
				/>{/if}
			{#each layout.gates as place, i (i)}<IngressGate {place} />{/each}
		</g>
		{#snippet overlay()}
			{#if hasChoice && onshow}<IngressChoice {view} {language} {panel} zoom={space.box.zoom} {onshow} />{/if}
		{/snippet}
	</Rows>
{/if}

<style>
	.panel {
		fill: var(--paper);
		stroke: var(--line-2);
	}

	.drawn {
		pointer-events: none;
	}

	.wire {
		fill: none;
		stroke: var(--ink-2);
		stroke-width: 2;
	}

	.traffic {
		fill: none;
		stroke: var(--req);
		opacity: 0.5;
	}

	.traffic.failed {
		stroke: var(--bad);
		stroke-dasharray: 5 3;
		opacity: 1;
	}

	.cross {
		stroke: var(--bad-ink);
		stroke-width: 2.2;
		stroke-linecap: round;
	}
</style>
