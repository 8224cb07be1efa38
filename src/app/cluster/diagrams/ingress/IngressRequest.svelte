<!--
	@component Draws a request's path, and animates a dot along it and back. In a story, the dot only makes the moment's own
	part of the way. In slow motion, the path grows behind the request.
-->
<script lang="ts">
	import { easeLinear, easeSinInOut } from 'd3';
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
		beat?: TripBeat | undefined;
	}

	let { flight, hops, moment, moves, beat }: Props = $props();
	let root: SVGGElement;
	let dot = $state.raw<{ x: number; y: number; isReply: boolean } | undefined>();
	let stop: (() => void) | undefined;
	let stressed = $derived(moment?.hop?.standsOut ? moment.hop.index : undefined);
	let key = $derived(`${flight.key} ${moment && (moment.hop ? stressed : 'answer')}`);
	let endedAt = $derived(flight.t);
	let trip = $derived(beat?.journey.seq === flight.event.seq ? beat : undefined);
	/** The sequence number of the last request that has travelled in slow motion, and so needs no dot afterwards. */
	let travelled = $state<number>();
	$effect(() => void (trip && (travelled = trip.journey.seq)));
	let mayMove = $derived(moves && !trip && travelled !== flight.event.seq);

	function rest(): void {
		stop?.();
		stop = dot = undefined;
	}

	function travel(): void {
		const paths = [...root.querySelectorAll<SVGPathElement>('.there')];
		const isNew = (i: number): boolean => !moment || i === stressed || (!moment.hop && hops[i]!.hasFailed);
		const there = paths.filter((_, i) => isNew(i));
		const legs = [...there, ...paths.filter((_, i) => hops[i]!.isAnswered).reverse()];
		if (legs.length === 0) return;
		stop = tween({
			ms: legs.length * TIMES.hop,
			ease: easeLinear,
			step(t) {
				const i = Math.floor(t * legs.length);
				const leg = legs[i];
				if (!leg?.isConnected) return;
				const isReply = i >= there.length;
				const share = easeSinInOut(t * legs.length - i);
				const { x, y } = leg.getPointAtLength(leg.getTotalLength() * (isReply ? 1 - share : share));
				dot = { x, y, isReply };
			},
			onend: rest
		});
	}

	$effect(() => {
		void [key, mayMove];
		return rest;
	});

	// Animate a repeated request only if the previous animation has finished.
	$effect(() => {
		void [key, endedAt];
		if (mayMove && !stop) untrack(() => flight.isPast || travel());
	});
</script>

<g
	class={[
		'flight',
		{
			past: flight.isPast,
			failed: hops.some(({ hasFailed }) => hasFailed),
			waiting: flight.isWaiting,
			exposed: flight.isExposed
		}
	]}
	bind:this={root}
>
	{#if trip}
		{#key trip.id}
			<Traveller
				paths={hops.map(({ d }) => d)}
				returns={pathOf(trip.journey).map(({ isAnswered }) => isAnswered)}
				ms={trip.ms}
				sign={String(trip.nth)}
			/>
		{/key}
	{/if}
	{#each trip ? [] : hops as { d, end, endsAt, hasFailed, hasWall }, i (i)}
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
	{#if dot}<circle class={['dot', { reply: dot.isReply }]} cx={dot.x} cy={dot.y} r="5" />{/if}
</g>

<style>
	.flight {
		color: var(--req);
	}

	.failed {
		color: var(--bad);
	}

	.waiting,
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

	.dot {
		fill: currentcolor;
		stroke: currentcolor;
		stroke-width: 2;
	}

	.reply {
		fill: var(--panel);
	}
</style>
