<!--
	@component Draws the path of one request across the machines' rows: from the client through ports, proxies and the
	routing mesh to a task.
-->
<script lang="ts">
	import type { IngressViewModel } from '../../../../core/view/ingress/ingress.ts';
	import { CLUSTER_TEXTS } from '../../../../languages/narration/cluster-texts.ts';
	import { ingressText } from '../../../../languages/narration/ingress-text.ts';
	import { ageOf } from '../../../../languages/narration/age.ts';
	import { serviceStyle } from '../glyphs/service-style.ts';
	import { isStrip, type DrawingProps } from '../diagram-props.ts';
	import Empty from '../frame/Empty.svelte';
	import { TravelClock } from '../frame/travel-clock.svelte.ts';
	import Labels from '../glyphs/Labels.svelte';
	import Patterns from '../glyphs/Patterns.svelte';
	import { machineOwner, type Control } from '../play/controls.ts';
	import { rowOf, type FrameRow } from '../rows/frame.ts';
	import { subtitlesOf } from '../rows/row-head.ts';
	import { RowSpace } from '../rows/row-space.svelte.ts';
	import Row from '../rows/Row.svelte';
	import Rows from '../rows/Rows.svelte';
	import SmallTasks from '../rows/SmallTasks.svelte';
	import type { PlacedStop } from './columns.ts';
	import { ingressLayout } from './ingress-layout.ts';
	import { beforeArrival } from './ingress-still.ts';
	import IngressChoice from './IngressChoice.svelte';
	import IngressGate from './IngressGate.svelte';
	import IngressRequest from './IngressRequest.svelte';
	import IngressStop from './IngressStop.svelte';
	import NextTurn from './NextTurn.svelte';
	import VisitorsDial from './VisitorsDial.svelte';

	interface Props extends DrawingProps<IngressViewModel> {
		/** Called when the user selects another request or port. If undefined, the drop-down is hidden. */
		onshow?: (key: string) => void;
	}

	/** The height of the drop-down with its margin, in px. It's higher for a finger. */
	const CHOICE = { pointer: 32, finger: 52 };
	/** The dial's height, and the least height of a diagram that has one, in px. */
	const DIAL = { height: 42, from: 150 };

	let { view, now, speed, playing, size, language, still, live, onfocus, onmenu, onshow }: Props = $props();
	const uid = $props.id();
	// svelte-ignore state_referenced_locally
	const space = new RowSpace(size, () => (still?.frames ?? [view]).map(({ replicas }) => replicas));
	const clock = new TravelClock(() => ({ live, still }), space.motion);
	let made = $derived(clock.share < 1 ? clock.travel?.made : undefined);
	let shown = $derived(still && made !== undefined ? beforeArrival(still) : still);
	let texts = $derived(CLUSTER_TEXTS[language]);
	let moves = $derived(space.motion.moves(speed));
	/** The strip above a phone's lesson has no room for the drop-down. The enlarged diagram has it. */
	let hasChoice = $derived(
		onshow !== undefined && !still && view.last.length + view.ports.length > 1 && !isStrip(size, space.available.height)
	);
	const { play } = space;
	let dialled = $derived.by(() => {
		if (!play?.offers('visitors') || space.available.height < DIAL.from) return undefined;
		return view.ports.length > 0
			? (view.ports.find(({ port }) => port === view.port) ?? view.ports[0]!).port
			: undefined;
	});
	/** The drop-down always has its room below the dial, so that the dial doesn't move at the first request. */
	let below = $derived(
		hasChoice || (dialled && !isStrip(size, space.available.height))
			? CHOICE[size === 'phone' ? 'finger' : 'pointer']
			: 0
	);
	let reserved = $derived(below + (dialled ? DIAL.height : 0));
	let endedAt = $derived(
		view.burst?.t ?? (view.flight?.by === 'visitor' || view.flight?.isWaiting ? undefined : view.flight?.t)
	);
	let age = $derived(endedAt === undefined || still ? undefined : ageOf(now - endedAt, language));
	let layout = $derived(
		ingressLayout(view, { ...space.box, texts, still: shown, age, reserved, canSend: play?.offers('request') ?? false })
	);
	let { flight } = $derived(layout.view);
	let stops = $derived(Map.groupBy(layout.stops, ({ stop }) => rowOf(layout.frame, stop.machine)?.key ?? ''));

	let ports = $derived(play ? layout.stops.filter(({ kind }) => kind === 'port') : []);
	const keyOf = ({ stop }: PlacedStop): string => `port ${stop.key.replace(/^\d+ /, '')}`;
	let controls = $derived(
		[...new Map(ports.map((port) => [keyOf(port), port]))].map(([key, { stop, x, y, width, height }]): Control => {
			const move = { kind: 'request', machine: stop.machine, port: Number(stop.name) } as const;
			return { key, move, owners: [machineOwner(stop.machine)], isAtRest: true, x, y, width, height };
		})
	);

	/** Returns the port whose next turn is shown: the one that's pointed at, or else that of the learner's last request. */
	function turnOf(control: string): { port: PlacedStop; task: PlacedStop } | undefined {
		if (still || live?.beat) return undefined;
		const port =
			ports.find((one) => keyOf(one) === control) ??
			ports.find(({ stop }) => stop.isChosen && flight?.by === 'command');
		const task =
			port?.stop.next &&
			layout.stops.find(({ stage, stop }) => stage === port.stage + 1 && stop.task?.id === port.stop.next!.id);
		if (!port || !task) return undefined;
		// The line mustn't run through another task, and only lies on an earlier request's if the port is pointed at.
		const isBehind = layout.stops.some(({ stage, x }) => stage === task.stage && x < task.x);
		const isTaken = view.traffic.some(({ from, to }) => from === port.stop.key && to === task.stop.key);
		return isBehind || (isTaken && view.burst && keyOf(port) !== control) ? undefined : { port, task };
	}

	function labelOf({ node: { mark } }: FrameRow): string {
		const { labels = [], cards = [] } = view.access[mark.machine] ?? {};
		const { networks, rules } = texts.ingress.access;
		const details = cards.flatMap((card) => [`${networks[card.network]} ${card.name} ${card.address}`, rules(card)]);
		return [texts.machine.label(mark), ...labels, ...details].join(texts.comma);
	}
</script>

{#snippet stopsIn(key: string)}
	{#each stops.get(key) ?? [] as place (place.stop.key)}<IngressStop
			{place}
			{flight}
			isUnderWay={live?.beat?.topic === 'request' || (made !== undefined && !clock.travel?.isResult)}
			{texts}
			patterns={uid}
		/>{/each}
{/snippet}

{#if view.replicas.nodeRows.length === 0}
	<Empty {...texts.ingress.noSwarm} />
{:else}
	{const { frame, panel } = $derived(layout)}
	<Rows
		view="ingress"
		sentence={ingressText(view, language).sentence}
		{space}
		{frame}
		height={layout.height}
		cluster={view.replicas}
		{controls}
		tasks={() => layout.stops.flatMap(({ stop, ...box }) => (stop.task ? { ...box, name: stop.task.name } : []))}
		{texts}
		{onfocus}
		{onmenu}
	>
		{#snippet children(control)}
			{const turn = $derived(turnOf(control))}
			<Patterns id={uid} />
			<rect class="panel" x={panel.x} y={panel.y} width={panel.width} height={panel.height} rx="6" />
			{@render stopsIn('')}
			{#each frame.rows as row (row.key)}
				{const { machine } = $derived(row.node.mark)}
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
				{#if layout.overlay}
					{const { x, y, width, height } = $derived(layout.overlay)}
					<rect class="overlay" {x} {y} {width} {height} rx="8" />
				{/if}
				{#each layout.direct as { d, order }, i (i)}<path class="direct" {d} stroke={serviceStyle(order).fill} />{/each}
				{#each layout.traffic as { d, width, end, hasFailed, isEarlier }, i (i)}
					<path class={['traffic', { failed: hasFailed, earlier: isEarlier }]} {d} stroke-width={width} />
					{#if hasFailed}<path class="cross" d="M{end.x - 4} {end.y - 4}l8 8m0-8l-8 8" />{:else}<path
							class={['arrow', { earlier: isEarlier }]}
							d="M{end.x + 2} {end.y}l-7-3.5v7z"
						/>{/if}
				{/each}
				<Labels labels={[...panel.labels, ...panel.outcome, ...layout.labels, ...layout.reason]} />
				{#if flight}<IngressRequest
						{flight}
						hops={layout.hops}
						beat={live?.beat?.topic === 'request' ? live.beat : undefined}
						moment={still?.moments[still.index]}
						{made}
						share={clock.share}
						moves={moves && playing}
					/>{/if}
				{#each layout.gates as place, i (i)}<IngressGate {place} />{/each}
				{#if turn}<NextTurn {...turn} {layout} wordings={[texts.ingress.nextConnection, texts.play.next]} />{/if}
			</g>
		{/snippet}
		{#snippet overlay()}
			{#if play && dialled}
				{const at = $derived({ ...panel, y: panel.y + panel.height - reserved, height: DIAL.height - 3 })}
				<VisitorsDial port={dialled} {play} {at} width={frame.width} zoom={space.box.zoom} {texts} />
			{/if}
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
		opacity: 0.75;
	}

	.arrow {
		fill: var(--req);
	}

	.direct {
		fill: none;
		stroke-width: 2;
	}

	.traffic.earlier {
		stroke: var(--ink-3);
		stroke-width: 1;
	}

	.arrow.earlier {
		fill: var(--ink-3);
	}

	.overlay {
		fill: var(--ink-3);
		fill-opacity: 0.14;
		stroke: var(--ink-3);
	}

	.traffic.failed {
		stroke: var(--bad);
		opacity: 1;
	}

	.cross {
		stroke: var(--bad-ink);
		stroke-width: 2.2;
		stroke-linecap: round;
	}
</style>
