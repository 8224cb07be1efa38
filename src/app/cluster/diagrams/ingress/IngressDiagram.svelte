<!--
	@component Draws the path of one request and its response: from the client through ports, proxies and the routing
	mesh to a task.
-->
<script lang="ts">
	import { groupBy } from '../../../../core/view/group-by.ts';
	import { ingressText } from '../../../../languages/narration/ingress-text.ts';
	import type { IngressViewModel } from '../../../../core/view/ingress/ingress.ts';
	import { CLUSTER_TEXTS } from '../../../../languages/narration/cluster-texts.ts';
	import { isStrip, type DrawingProps } from '../diagram-props.ts';
	import Drawing from '../frame/Drawing.svelte';
	import Empty from '../frame/Empty.svelte';
	import { enlarger } from '../frame/enlarge.ts';
	import { availableSpace } from '../frame/size.svelte.ts';
	import { MotionState } from '../frame/motion-state.svelte.ts';
	import IngressChoice from './IngressChoice.svelte';
	import IngressRequest from './IngressRequest.svelte';
	import IngressGate from './IngressGate.svelte';
	import IngressLane from './IngressLane.svelte';
	import IngressStop from './IngressStop.svelte';
	import { momentLayout, storyView } from './ingress-still.ts';
	import { detailOf, laneLayout } from './lanes.ts';
	import { limitItems, type IngressLayout } from './ingress-layout.ts';
	import { thumbnailLayout, verticalLayout } from './rail.ts';
	import { smallLaneLayout } from './small-lanes.ts';
	import { stripLayout } from './strip-layout.ts';

	interface Props extends DrawingProps<IngressViewModel> {
		/** Called when the user selects another request or port. If undefined, the drop-down is hidden. */
		onshow?: (key: string) => void;
	}

	const MAX_LANES = 8;

	let { view: current, speed, playing, size, language, still, onfocus, onmenu, onshow }: Props = $props();
	const motion = new MotionState();
	// svelte-ignore state_referenced_locally
	const space = availableSpace(size, 1040, 400);
	let { width, height } = $derived(space);
	let texts = $derived(CLUSTER_TEXTS[language]);
	let t = $derived(texts.ingress);
	let peek = $derived(size === 'peek');
	let moment = $derived(still?.moments[still.index]);
	let view = $derived(still ? storyView(still, texts) : current);
	let { flight } = $derived(view);
	/** True if the user has chosen to show all nodes of a large cluster. */
	let all = $state(false);
	/** True if there's no port to draw. Machines with a public address or a firewall are still worth drawing. */
	let isIdle = $derived(view.stages.length === 0);
	let isDrawn = $derived(!isIdle || (!peek && Object.keys(view.access).length > 0));
	let isLow = $derived(isStrip(size, height) && !isIdle);
	const enlarge = enlarger();
	let whole = $derived.by(() => {
		if (peek)
			return {
				...(smallLaneLayout(view, { width, height }, t) ?? thumbnailLayout(view, { width, height }, t)),
				zoom: 1
			};
		if (isLow) return { ...stripLayout(view, { width, height }, t, still !== undefined), zoom: 1 };
		const touched = new Set(flight?.path.flatMap(({ from, to }) => [from.machine, to?.machine]));
		const rows = all ? view.rows : limitItems(view.rows, MAX_LANES, ({ machine }) => touched.has(machine));
		// Always reserve space for the drop-down list of requests, even before it appears.
		const reserved = isIdle ? 52 : 34;
		const lanesAt = (across: number): IngressLayout | undefined =>
			laneLayout(view, rows, { width: across, height: height - reserved }, texts);
		const plain = (size === 'phone' && flight ? undefined : lanesAt(width)) ?? verticalLayout(view, width, t);
		return enlarge(space, { minWidth: 480, reserved }, (across) => {
			// Don't grow at the cost of a name or a stop. The plain layout is too wide for any zoom.
			const narrower = across < width ? lanesAt(across) : undefined;
			return narrower && detailOf(narrower) === detailOf(plain) ? narrower : plain;
		});
	});
	let layout = $derived(moment ? momentLayout(whole, view, moment, t) : whole);
	/** Group ports and tasks by machine, so that screen readers announce them together. */
	let groups = $derived.by(() => {
		const lanes = new Map(layout.lanes.map((lane) => [lane.mark?.machine ?? t.outside, lane]));
		const stops = groupBy(layout.stops, ({ stop }) => stop.machine || t.outside);
		return [...new Set([...lanes.keys(), ...stops.keys()])].map((name) => ({
			name,
			lane: lanes.get(name),
			stops: stops.get(name) ?? []
		}));
	});
</script>

{#if isIdle}<Empty
		{...view.rows.some(({ nodeId }) => nodeId !== '') ? t.noService : t.noSwarm}
		{peek}
		isAlone={!isDrawn}
	/>{/if}
{#if isDrawn}
	<div class="ingress {size}" use:space.observe use:motion.observe>
		<div class="picture">
			<Drawing
				name={t.name}
				sentence={ingressText(current, language).sentence}
				width={layout.width}
				height={layout.height}
				zoom={whole.zoom}
				{peek}
				{onfocus}
				{onmenu}
			>
				{#each groups as { name, lane, stops } (name)}
					<g role="group" aria-label={name}>
						{#if lane}<IngressLane {lane} access={view.access[name]} {texts} />{/if}
						{#each stops as place (place.stop.key)}<IngressStop
								{place}
								{flight}
								hasLane={lane !== undefined}
								isSmall={layout.isSmall ?? false}
								{texts}
							/>{/each}
					</g>
				{/each}
				{#if layout.wire}<path class="wire" d={layout.wire} />{/if}
				{#each layout.traffic as { d, width: thickness, failedAt }, i (i)}
					<path class="traffic" class:failed={failedAt} {d} stroke-width={thickness} />
					{#if failedAt}<path class="cross" d="M{failedAt.x - 4} {failedAt.y - 4}l8 8m0-8l-8 8" />{/if}
				{/each}
				<!--
					Hide the column headings from screen readers, because each element's own label has the same information.
				-->
				<g aria-hidden={layout.lanes.length > 0}>
					{#each layout.labels as { text, kind, x, y }, i (i)}<text class={kind} {x} {y}>{text}</text>{/each}
				</g>
				{#if flight}<IngressRequest
						flight={moment?.hop ? { ...flight, failure: undefined } : flight}
						hops={layout.hops}
						stressed={moment?.hop?.standsOut ? moment.hop.index : undefined}
						moves={motion.canAnimate(speed) && playing && !peek && !still}
					/>{/if}
				{#each layout.gates as place, i (i)}<IngressGate {place} />{/each}
			</Drawing>
		</div>
		{#if !peek && !isLow && layout.lanes.length > 0 && view.rows.length > MAX_LANES}
			<button class="button small page-sized" onclick={() => (all = !all)}
				>{all ? t.fewerNodes : t.allNodes(view.rows.length)}</button
			>
		{/if}
		{#if !peek && !isIdle && !still}<IngressChoice {view} {language} namesPorts={layout.hasHiddenPorts} {onshow} />{/if}
	</div>
{/if}

<style>
	.picture {
		overflow: clip;
	}

	.button {
		margin: 0 0.75rem 0.5rem;
	}

	text {
		fill: var(--ink);
		font: 600 12px/1 var(--sans);
		pointer-events: none;
	}

	.note {
		fill: var(--ink-2);
		font-size: 11.5px;
		font-weight: 400;
	}

	.wire {
		fill: none;
		stroke: var(--ink-2);
		stroke-width: 2;
		pointer-events: none;
	}

	.blocked,
	.reason {
		fill: var(--bad-ink);
	}

	.traffic {
		fill: none;
		stroke: var(--req);
		opacity: 0.65;
		pointer-events: none;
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
		pointer-events: none;
	}
</style>
