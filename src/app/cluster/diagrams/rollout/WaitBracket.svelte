<!--
	@component Draws a timer as a bracket. The elapsed time is solid, and the remaining time is dotted. It ends in two
	slashes if the timer was cancelled, and in an arrow where it goes on beyond the chart.
-->
<script lang="ts">
	import type { Bracket } from './lanes.ts';

	let { bracket, height = 8 }: { bracket: Bracket; height?: number } = $props();
	let { from, reached, to, y, isOpenLeft, end } = $derived(bracket);
	let top = $derived(y - height / 2);
	const bar = (x: number): string => `M${x} ${top}v${height}`;
	const arrow = (x: number, way: 1 | -1): string => `M${x - 4 * way} ${top}L${x} ${y}L${x - 4 * way} ${top + height}`;
	const slashes = (x: number): string => `M${x + 2} ${top - 1}l-4 ${height + 2}m8 ${-height - 2}l-4 ${height + 2}`;
	let left = $derived(isOpenLeft ? arrow(from, -1) : bar(from));
	let right = $derived(end === 'cut' ? slashes(to) : end === 'open' ? arrow(to, 1) : bar(to));
</script>

<path d="{left}M{from} {y}H{reached}{right}" />
{#if to > reached}<path d="M{to} {y}H{reached}" stroke-dasharray="2 3" />{/if}

<style>
	path {
		fill: none;
		stroke: var(--line-2);
		stroke-width: 1.3;
	}
</style>
