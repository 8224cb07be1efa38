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
	import { fewRows, fewTasks } from './layout/ingress-few.ts';
	import { ingressPlaces, overlayNameAt } from './layout/ingress-places.ts';
	import { fit } from './layout/text.ts';
	import { appear } from './motion.ts';
	import { sizeOfPart } from './size.svelte.ts';
	import { Stage } from './stage.svelte.ts';

	interface Props extends DrawnProps<IngressViewModel> {
		/** Another request is to be drawn in full; undefined: always the last. */
		onshow?: (n: number | undefined) => void;
	}

	let { view, now, speed, playing, size, language, onfocus, onmenu, onshow = () => {} }: Props = $props();
	const uid = $props.id();
	const stage = new Stage();
	const room = sizeOfPart(720, 480);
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
	let places = $derived(
		ingressPlaces({ ...view, rows }, size, {
			width: Math.max(peek ? 120 : 300, width),
			height: Math.max(peek ? 60 : 200, height)
		})
	);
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
	let overlayName = $derived(drawn?.overlay && !peek && hops >= 3 ? overlayNameAt(places, drawn) : undefined);
	let narrow = $derived(width < 430);
	let look = $derived(serviceLook(view.service?.order ?? 0));
	let client = $derived(
		flight && ![...places.rows.keys()].includes(flight.client) ? flight.client : flight?.program || t.peekClient
	);
</script>

{#if view.rows.length === 0 || !view.service}
	<IngressEmpty {view} {language} {peek} />
{:else}
	<div class="ingress {size}" use:stage.observe>
		<div class="mesh">
			<div class="picture" use:room.observe>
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
						{#each ['client', 'port', 'server', 'task'] as const as head (head)}
							<text class="head" x={places.heads[head]} y={places.headY}
								>{narrow ? t.columnsShort[head] : t.columns[head]}</text
							>
						{/each}
					{/if}
					{#if places.overlay && !peek && drawn?.overlay && hops >= drawn.hops.indexOf('c') + 1 && drawn.hops.includes('c')}
						<path
							class="overlay"
							d="M{places.overlay.x} {places.overlay.y1}V{places.overlay.y2}"
							use:appear={{ moves }}
						/>
					{/if}
					<IngressClient box={places.client} name={client} {peek} words={t} />
					{#each rows as row (row.machine)}
						{@const place = places.rows.get(row.machine)!}
						{@const inUse = drawn?.to === row.machine && hops >= 2 && drawn.hops.includes('b') && !counts}
						<IngressNode {row} {place} {inUse} hasAddress={places.hasAddress} {peek} {words} {moves} />
						{@const few = fewTasks(row.tasks, drawn?.taskId, peek)}
						{@const many = few.shown.length + (few.more > 0 ? 1 : 0)}
						{@const w = (place.task.width - (many - 1) * 4) / Math.max(1, many)}
						{#each few.shown as task, i (task.id)}
							{@const chosen =
								drawn?.taskId === task.id &&
								!drawn.isLost &&
								hops >= drawn.hops.indexOf('c') + 1 &&
								drawn.hops.includes('c') &&
								!counts}
							<IngressTask
								{task}
								machine={row.machine}
								x={place.task.x + i * (w + 4)}
								y={place.task.y}
								width={w}
								height={place.task.height}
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
										<text x={place.task.x + place.task.width / 2} y={place.y + 4}
											>{fit(t.noTask, place.task.width - 8, 12)}</text
										>
									{/if}
								</g>
							{/if}
						{/each}
						{#if few.more > 0}
							<text x={place.task.x + place.task.width - w / 2} y={place.y + 4}>+{few.more}</text>
						{/if}
						{#if places.overlay && !peek}
							<path class="wire" d="M{place.server.x + place.server.width} {place.y}H{place.task.x}" />
							{#if drawn?.overlay}<circle class="stop" cx={places.overlay.x} cy={place.y} r="4" />{/if}
						{/if}
					{/each}
					{#if overlayName && !counts}
						<text class="vxlan" x={overlayName.x} y={overlayName.y + 4}>VXLAN</text>
					{/if}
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
			{#if details}<details.IngressSide
					{view}
					shown={counts ? 0 : (flight?.n ?? 0)}
					{words}
					{onfocus}
					onshow={(n) => onshow(n === view.last[0]?.n ? undefined : n)}
				/>{/if}
		</div>
		{#if !peek}
			{#if counts}
				<p class="counts">{t.rate(view.perSecond)}</p>
			{:else if flight && details}
				<details.FlightCaption {flight} {hops} {words} onhops={(hops) => (stepped = { n: flight.n, hops })} />
			{/if}
		{/if}
	</div>
{/if}

<style>
	.ingress {
		display: flex;
		flex-direction: column;
		height: 100%;
		min-height: 0;
		container-type: size;
	}

	.mesh {
		display: grid;
		grid-template-columns: minmax(0, 1fr) minmax(13.5rem, 17rem);
		flex: 1;
		min-height: 0;
	}

	.peek .mesh {
		grid-template-columns: 1fr;
	}

	.picture {
		min-width: 0;
		min-height: 0;
		overflow-y: auto;
	}

	.button {
		margin: 0.25rem 1rem 0.75rem;
	}

	.mesh > :global(.beside) {
		border-left: 1px solid var(--line);
	}

	@container (max-width: 43rem) {
		.ingress:not(.peek) .mesh,
		.mesh {
			grid-template-columns: 1fr;
			grid-auto-rows: max-content;
			overflow-y: auto;
		}

		.mesh > :global(.beside) {
			border-top: 1px solid var(--line);
			border-left: 0;
		}
	}

	/* As high as its place: nothing there scrolls. */
	.ingress.peek .mesh {
		grid-template-rows: minmax(0, 1fr);
		grid-auto-rows: auto;
		overflow: hidden;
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
		text-anchor: start;
		font-size: 11px;
		paint-order: stroke;
		stroke: var(--paper);
		stroke-width: 4px;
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
