<!-- @component Draws a message of a Raft still. It ends in an arrowhead, or in a cross where it was lost. -->
<script lang="ts">
	import { straight } from '../layout/paths.ts';
	import { translate } from '../motion.ts';
	import type { Arc } from './still-arcs.ts';

	let { arc }: { arc: Arc } = $props();
	let { arrow, tone, way, rest, fault } = $derived(arc);
	let end = $derived(way.at(-1)!);
	/** The arrowhead covers the last points, so it follows their chord instead of the tangent. */
	let degrees = $derived.by(() => {
		const base = way.findLast(({ x, y }) => Math.hypot(end.x - x, end.y - y) > 10) ?? way[0]!;
		return (Math.atan2(end.y - base.y, end.x - base.x) * 180) / Math.PI;
	});
</script>

<g class={tone} data-arrow={arrow?.kind}>
	{#if rest.length > 0}<path class="rest" d={straight(rest)} />{/if}
	<path class="way" class:lost={fault} d={straight(way)} />
	{#if fault}
		<g transform={translate(end)}><circle r="8" /><path class="cross" d="M-3.2-3.2l6.4 6.4m0-6.4l-6.4 6.4" /></g>
	{:else}
		<path class="head" d="M3 0-10-6v12z" transform="{translate(end)} rotate({degrees})" />
	{/if}
</g>

<style>
	g {
		pointer-events: none;
	}

	.plain {
		color: var(--focus);
	}

	.good {
		color: var(--ok-ink);
	}

	.bad {
		color: var(--bad-ink);
	}

	.way,
	.rest {
		fill: none;
		stroke: currentcolor;
		stroke-width: 2.6;
	}

	.lost {
		stroke-dasharray: 6 4;
	}

	.rest {
		stroke-width: 1.6;
		stroke-dasharray: 1 5;
		stroke-linecap: round;
	}

	.head,
	circle {
		fill: currentcolor;
	}

	.cross {
		stroke: var(--panel);
		stroke-width: 1.8;
		stroke-linecap: round;
	}
</style>
