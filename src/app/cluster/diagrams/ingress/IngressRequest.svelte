<!--
	@component Draws a request's path as a solid line and its reply as a dashed line, and animates a dot along both.
-->
<script lang="ts">
	import { easeLinear, easeSinInOut } from 'd3';
	import { untrack } from 'svelte';
	import type { IngressRequest } from '../../../../core/view/ingress/ingress.ts';
	import { TIMES, translate } from '../motion.ts';
	import { tween } from '../tween.ts';
	import type { PlacedHop } from './ingress-layout.ts';

	interface Props {
		flight: IngressRequest;
		hops: readonly PlacedHop[];
		/** The index of the hop that a still is about. */
		stressed: number | undefined;
		moves: boolean;
	}

	let { flight, hops, stressed, moves }: Props = $props();
	let root: SVGGElement;
	let dot = $state.raw<{ x: number; y: number; isReply: boolean } | undefined>();
	let stop: (() => void) | undefined;
	let key = $derived(flight.key);
	let endedAt = $derived(flight.t);
	let mayMove = $derived(moves);

	function rest(): void {
		stop?.();
		stop = dot = undefined;
	}

	function travel(): void {
		const there = [...root.querySelectorAll<SVGPathElement>('.there')];
		const legs = [...there, ...[...root.querySelectorAll<SVGPathElement>('.back')].reverse()];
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
	class="flight"
	class:past={flight.isPast}
	class:failed={flight.failure}
	class:waiting={flight.isWaiting}
	aria-hidden="true"
	bind:this={root}
>
	{#each hops as { d, back, end, heading }, i (i)}
		<g class:stressed={i === stressed}>
			{#if back}<path class="back" d={back} />{/if}
			<path class="there" {d} data-hop={i + 1} />
			<g transform="{translate(end)} rotate({heading})">
				{#if flight.failure && i === hops.length - 1}
					<circle class="failure" cx="-7" r="7.5" />
					<path class="cross" d="M-10-3l6 6m0-6l-6 6" />
				{:else}
					<path class="arrow" d="M2 0l-8-4.5v9z" />
				{/if}
			</g></g
		>
	{/each}
	{#if dot}<circle class="dot" class:reply={dot.isReply} cx={dot.x} cy={dot.y} r="5" />{/if}
</g>

<style>
	.flight {
		color: var(--req);
		pointer-events: none;
	}

	.failed {
		color: var(--bad);
	}

	.past {
		opacity: 0.6;
	}

	.there,
	.back {
		fill: none;
		stroke: currentcolor;
		stroke-width: 2.4;
	}

	.stressed .there {
		stroke-width: 4;
	}

	.back {
		stroke-width: 1.4;
		stroke-dasharray: 4 3;
	}

	.waiting .there {
		stroke-dasharray: 2 4;
	}

	.arrow {
		fill: currentcolor;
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
