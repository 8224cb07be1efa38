<!-- @component
The routing mesh: client, the published port on every node, the virtual server, the task; one request in full, hop by hop, the
others as rows beside it. Takes an `IngressViewModel`.
-->
<script lang="ts">
	import type { IngressViewModel } from '../../core/view/ingress.ts';
	import { ingressTwin } from '../../core/view/twin.ts';
	import { WORDS } from '../../core/view/words/words.ts';
	import { MESH_DETAILS } from './parts.ts';
	import type { DrawnProps } from './diagram-props.ts';
	import Drawing from './Drawing.svelte';
	import FlightLayer from './FlightLayer.svelte';
	import Patterns from './glyphs/Patterns.svelte';
	import { serviceLook } from './glyphs/service-look.ts';
	import IngressClient from './IngressClient.svelte';
	import IngressEmpty from './IngressEmpty.svelte';
	import IngressNode from './IngressNode.svelte';
	import IngressTask from './IngressTask.svelte';
	import { fewRows } from './layout/ingress-few.ts';
	import { HEAD_Y, ingressHeads, ingressPlaces, taskBoxes } from './layout/ingress-places.ts';
	import { appear } from './motion.ts';
	import { sizeOfWhole } from './size.svelte.ts';
	import { Stage } from './stage.svelte.ts';

	interface Props extends DrawnProps<IngressViewModel> {
		/** Another request is to be drawn in full; undefined: always the last. */
		onshow?: (n: number | undefined) => void;
	}

	let { view, now, speed, playing, size, language, onfocus, onmenu, onshow = () => {} }: Props = $props();
	const uid = $props.id();
	const stage = new Stage();
	// svelte-ignore state_referenced_locally
	const room = sizeOfWhole(size, 1040, 400);
	let { width, height } = $derived(room);
	let words = $derived(WORDS[language]);
	let t = $derived(words.ingress);
	let peek = $derived(size === 'peek');
	let details = $derived(peek ? undefined : MESH_DETAILS.now);
	let moves = $derived(stage.moves(speed));
	let sentence = $derived(ingressTwin(view, language).sentence);
	/** Of a large cluster, all nodes were asked for. */
	let all = $state(false);
	let rows = $derived(all && !peek ? view.rows : fewRows(view, peek));
	/** 0: the lists are below the picture. */
	let sideWidth = $derived(peek || width < 720 ? 0 : width < 900 ? 232 : 272);
	/** The caption only tells one hop at a time. */
	let isBrief = $derived(width < 900 || height < 320);
	/** The caption's room is kept free from the start, so that the rows stay where they are when a request comes. */
	let mostHeight = $derived(peek || width < 640 ? height : height - (isBrief && width >= 900 ? 50 : isBrief ? 66 : 84));
	let places = $derived(
		ingressPlaces({ rows }, size, { width: Math.max(peek ? 120 : 300, width - sideWidth), height: mostHeight })
	);
	let { heads, hasOverlayName } = $derived(ingressHeads(places, t));
	let flight = $derived(view.flight);
	/** Only told, not drawn, once its task is gone. */
	let drawn = $derived(flight?.isGone ? undefined : flight);
	/** At more than five requests a second only counts are shown, until a second has passed without one. */
	let counts = $derived(playing && view.perSecond > 5 && now - (view.last[0]?.at ?? 0) < 1000);
	/** Hop the learner stepped to, of which request. */
	let stepped = $state.raw<{ n: number; hops: number } | undefined>();
	let hops = $derived(
		flight ? (stepped?.n === flight.n ? Math.min(stepped.hops, flight.hops.length) : flight.hops.length) : 0
	);
	let look = $derived(serviceLook(view.service?.order ?? 0));
	let client = $derived(
		flight && ![...places.rows.keys()].includes(flight.client) ? flight.client : flight?.program || t.peekClient
	);
</script>

{#if view.rows.length === 0 || !view.service}
	<IngressEmpty {view} {language} {peek} />
{:else}
	<div class="ingress {size}" class:wide={sideWidth > 0} use:room.observe use:stage.observe>
		<div class="picture">
			<Drawing
				name={t.name}
				{sentence}
				width={places.width}
				height={places.height}
				{peek}
				service={look}
				{onfocus}
				{onmenu}
			>
				<Patterns id={uid} />
				{#if !peek}
					{#each heads as { text, x } (x)}<text class="head" {x} y={HEAD_Y}>{text}</text>{/each}
				{/if}
				{#if places.overlay && !peek && drawn?.overlay && hops >= drawn.hops.indexOf('c') + 1 && drawn.hops.includes('c')}
					<path
						class="overlay"
						d="M{places.overlay.x} {places.overlay.y1}V{places.overlay.y2}"
						use:appear={{ moves }}
					/>
					{#if hasOverlayName}<text class="vxlan" x={places.overlay.x} y={HEAD_Y}>VXLAN</text>{/if}
				{/if}
				<IngressClient box={places.client} name={client} {peek} words={t} />
				{#each rows as row (row.machine)}
					{@const place = places.rows.get(row.machine)!}
					{@const inUse = drawn?.to === row.machine && hops >= 2 && drawn.hops.includes('b') && !counts}
					<IngressNode {row} {place} {inUse} {peek} {words} {moves} />
					{@const few = taskBoxes(row.tasks, drawn?.taskId, place.task, peek)}
					{#each few.boxes as { task, x, y, width, height } (task.id)}
						{@const chosen =
							drawn?.taskId === task.id &&
							!drawn.isLost &&
							hops >= drawn.hops.indexOf('c') + 1 &&
							drawn.hops.includes('c') &&
							!counts}
						<IngressTask
							{task}
							machine={row.machine}
							{x}
							{y}
							{width}
							{height}
							{chosen}
							{look}
							pattern={`${uid}-${look.pattern}`}
							{peek}
							{words}
							{moves}
						/>
					{:else}
						<!-- Small, only where the last request went. -->
						{#if !peek || drawn?.node === row.machine}
							<g class="no-task">
								<rect x={place.task.x} y={place.task.y} width={place.task.width} height={place.task.height} rx="4" />
								{#if !peek}
									<text x={place.task.x + place.task.width / 2} y={place.y + 4}>{t.noTask}</text>
								{/if}
							</g>
						{/if}
					{/each}
					{#if few.more > 0 && place.node.height >= 11}
						<text class="more" x={place.task.x + place.task.width} y={place.y + 4}>+{few.more}</text>
					{/if}
					{#if places.overlay && !peek}
						<path class="wire" d="M{place.server.x + place.server.width} {place.y}H{place.task.x}" />
						{#if drawn?.overlay}<circle class="stop" cx={places.overlay.x} cy={place.y} r="4" />{/if}
					{/if}
				{/each}
				{#if drawn && !counts}
					{#key drawn.n}
						<FlightLayer
							flight={drawn}
							{places}
							{hops}
							moves={moves && playing}
							reduced={stage.reduced}
							{peek}
							{uid}
							label="{t.request(drawn.n)}{words.comma}{t.headline(drawn)}"
						/>
					{/key}
				{/if}
			</Drawing>
			{#if (all || rows.length < view.rows.length) && !peek}
				<button class="button small page-sized" onclick={() => (all = !all)}
					>{all ? t.fewerNodes : t.allNodes(view.rows.length)}</button
				>
			{/if}
		</div>
		{#if !peek}
			{#if counts}
				<p class="counts">{t.rate(view.perSecond)}</p>
			{:else if flight && details}
				<details.FlightCaption {flight} {hops} {isBrief} {words} onhops={(hops) => (stepped = { n: flight.n, hops })} />
			{/if}
		{/if}
		{#if details}
			<div
				class="side"
				style:width={sideWidth > 0 ? `${sideWidth}px` : undefined}
				style:max-height={sideWidth > 0 ? `${Math.max(places.height, mostHeight)}px` : undefined}
			>
				<details.IngressSide
					{view}
					shown={counts ? 0 : (flight?.n ?? 0)}
					width={sideWidth || width}
					{words}
					{onfocus}
					onshow={(n) => onshow(n === view.last[0]?.n ? undefined : n)}
				/>
			</div>
		{/if}
	</div>
{/if}

<style>
	.wide {
		display: grid;
		grid-template-columns: minmax(0, 1fr) auto;
	}

	.wide > :global(:is(.caption, .counts)) {
		grid-column: 1 / -1;
	}

	.picture {
		overflow: auto hidden;
	}

	.button {
		margin: 0.25rem 1rem 0.75rem;
	}

	.side {
		display: flex;
		flex-direction: column;
		border-top: 1px solid var(--line);
	}

	.wide .side {
		grid-area: 1 / 2;
		border-top: 0;
		border-left: 1px solid var(--line);
	}

	text {
		fill: var(--ink-2);
		font: 500 12px/1 var(--sans);
		text-anchor: middle;
	}

	.head {
		font-weight: 600;
	}

	.wire {
		fill: none;
		stroke: var(--line-2);
		stroke-dasharray: 2 3;
	}

	.overlay {
		fill: none;
		stroke: var(--vx);
		stroke-width: 8;
		opacity: 0.5;
	}

	.stop {
		fill: var(--panel);
		stroke: var(--ink);
		stroke-width: 1.3;
	}

	.vxlan {
		font-size: 11px;
	}

	.more {
		text-anchor: end;
	}

	.no-task rect {
		fill: none;
		stroke: var(--ink-3);
		stroke-dasharray: 4 3;
	}

	.counts {
		padding: 0.875rem 1rem;
		border-top: 1px solid var(--line);
		background: var(--panel);
	}
</style>
