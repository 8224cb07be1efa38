<!--
	@component Draws a request's path, which grows behind the request while it travels. In a story, it only makes the
	moment's own part of the way.
-->
<script lang="ts">
	import { easeLinear } from 'd3';
	import { untrack } from 'svelte';
	import type { IngressRequest } from '../../../../core/view/ingress/ingress.ts';
	import { pathOf } from '../../../../core/view/ingress/port-requests.ts';
	import type { Moment } from '../../../../core/view/moments/story.ts';
	import type { TripBeat } from '../../../../core/view/slow-motion.ts';
	import Traveller from '../glyphs/Traveller.svelte';
	import { TIMES, translate } from '../motion.ts';
	import { tween } from '../tween.ts';
	import { CROSS, type PlacedHop } from './links.ts';

	interface Props {
		flight: IngressRequest;
		hops: readonly PlacedHop[];
		moment: Moment | undefined;
		moves: boolean;
		beat: TripBeat | undefined;
		/** While the request travels in a story, the number of hops that it has already made. */
		made: number | undefined;
		/** How much of the beat or of the moment's way has passed, from 0 to 1. */
		share: number;
	}

	let { flight, hops, moment, moves, beat, made, share }: Props = $props();
	let stressed = $derived(moment?.hop?.standsOut ? moment.hop.index : undefined);
	let trip = $derived(beat?.journey.seq === flight.event.seq ? beat : undefined);
	let paths = $derived(hops.map(({ d }) => d));
	let returns = $derived(
		moment?.hop ? [] : (trip ? pathOf(trip.journey) : flight.path).map(({ isAnswered }) => isAnswered)
	);

	// Time isn't held for visitors, or for a request that hangs, so they move along a path that's already there.
	let flows = $derived(moves && !moment && !flight.isPast && (flight.by === 'visitor' || flight.isWaiting));
	let { key, t: endedAt } = $derived(flight);
	let flowed = $state<number>();
	let stop: (() => void) | undefined;

	function rest(): void {
		stop?.();
		stop = flowed = undefined;
	}

	$effect(() => {
		void [key, flows];
		return rest;
	});

	// A repeated request only sets out once the previous one is back.
	$effect(() => {
		void [key, endedAt];
		if (!flows || stop) return;
		const legs = untrack(() => paths.length + returns.filter(Boolean).length);
		stop = tween({ ms: legs * TIMES.hop, ease: easeLinear, step: (part) => (flowed = part), onend: rest });
	});
</script>

<g
	class={[
		'flight',
		{
			past: flight.isPast,
			failed: hops.some(({ hasFailed }) => hasFailed),
			waiting: flight.isWaiting,
			undecided: moment?.hop !== undefined || made !== undefined,
			exposed: flight.isExposed
		}
	]}
>
	{#each hops.slice(0, trip ? 0 : made) as { d, end, endsAt, hasFailed, hasWall }, i (i)}
		{#if flight.isKept}<path class="pipe" {d} />{/if}
		<path class={['there', { stressed: i === stressed }]} {d} data-hop={i + 1} />
		<g transform={translate(end)}>
			{#if hasFailed}
				{#if hasWall}<path class="wall" d="M-15 0h30" />{/if}
				<circle class="failure" r={CROSS} />
				<path class="cross" d="M-2.5-2.5l5 5m0-5l-5 5" />
			{:else if endsAt === 'stop'}
				<path class="arrow" d="M2 0l-8-4.5v9z" />
			{/if}
		</g>
	{/each}
	{#if trip || made !== undefined}
		<Traveller {paths} {returns} made={made ?? 0} {share} sign={String(trip?.nth ?? 1)} />
	{:else if flowed !== undefined}
		<Traveller {paths} {returns} share={flowed} sign={flight.by === 'visitor' ? '' : '?'} />
	{/if}
</g>

<style>
	.flight {
		color: var(--req);
	}

	.failed {
		color: var(--bad);
	}

	.waiting,
	.undecided,
	.exposed {
		color: var(--ink);
	}

	.pipe {
		fill: none;
		stroke: currentcolor;
		stroke-width: 10;
		opacity: 0.25;
	}

	.past {
		opacity: 0.6;
	}

	.there {
		fill: none;
		stroke: currentcolor;
		stroke-width: 2.6;
	}

	.stressed {
		stroke-width: 4;
	}

	.waiting .there {
		stroke-dasharray: 2 4;
	}

	.arrow {
		fill: currentcolor;
	}

	.wall {
		stroke: var(--bad-ink);
		stroke-width: 4;
	}

	.failure {
		fill: var(--bad-ink);
	}

	.cross {
		stroke: var(--panel);
		stroke-width: 1.8;
		stroke-linecap: round;
	}
</style>
