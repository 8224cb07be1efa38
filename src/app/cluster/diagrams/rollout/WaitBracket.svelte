<!-- @component Draws a timer as a bracket. The elapsed time is solid, and the remaining time is dotted. -->
<script lang="ts">
	import type { Bracket } from './lanes.ts';

	let { bracket, height = 8 }: { bracket: Bracket; height?: number } = $props();
	let { from, reached, to, y } = $derived(bracket);
</script>

<path d="M{from} {y - height / 2}v{height}M{from} {y}H{reached}M{to} {y - height / 2}v{height}" />
{#if to > reached}<path d="M{to} {y}H{reached}" stroke-dasharray="2 3" />{/if}

<style>
	path {
		fill: none;
		stroke: var(--line-2);
		stroke-width: 1.3;
	}
</style>
