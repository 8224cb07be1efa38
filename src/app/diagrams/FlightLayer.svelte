<!-- @component
One request through the mesh, hop by hop; crossed where it failed. Takes a `Flight` and how many of its hops to show.
-->
<script lang="ts">
	import type { Flight } from '../../core/view/ingress.ts';
	import FlightLine from './FlightLine.svelte';
	import type { IngressPlaces } from './layout/ingress-places.ts';
	import { failureAt, flightWays, lostWay } from './layout/ingress-ways.ts';
	import { translate } from './motion.ts';

	interface Props {
		flight: Flight;
		places: IngressPlaces;
		/** How many hops are shown; the number stands on the last of them. */
		hops: number;
		moves: boolean;
		reduced: boolean;
		peek: boolean;
		uid: string;
		label: string;
	}

	let { flight, places, hops, moves, reduced, peek, uid, label }: Props = $props();
	let ways = $derived(flightWays(places, flight, peek).slice(0, hops));
	let failed = $derived(flight.stage === 'failed' && hops >= flight.hops.length);
</script>

<FlightLine
	{ways}
	number={flight.n}
	ended={failed}
	{moves}
	{reduced}
	{peek}
	{uid}
	{label}
	marks={{ flight: flight.n, stage: flight.stage, seq: flight.seqs[Math.max(0, hops - 1)] ?? flight.seqs.at(-1) }}
>
	{#snippet under()}
		{#if failed && flight.hops.length === 0}<path class="lost" d={lostWay(places, flight)} />{/if}
	{/snippet}
	{#snippet end()}
		<g class="failure" transform={translate(failureAt(places, flight))}>
			<circle r={peek ? 7 : 10} />
			{#if flight.failure === 'timeout'}
				<path d="M0-5V0l3.5 2.5" />
			{:else}
				<path d={peek ? 'M-2.5-2.5l5 5M2.5-2.5l-5 5' : 'M-4-4l8 8M4-4l-8 8'} />
			{/if}
		</g>
	{/snippet}
</FlightLine>

<style>
	.lost {
		fill: none;
		stroke: var(--ink-3);
		stroke-width: 1.8;
		stroke-dasharray: 2 4;
	}

	.failure circle {
		fill: var(--panel);
		stroke: var(--bad-ink);
		stroke-width: 1.6;
	}

	.failure path {
		fill: none;
		stroke: var(--bad-ink);
		stroke-width: 2;
		stroke-linecap: round;
	}
</style>
