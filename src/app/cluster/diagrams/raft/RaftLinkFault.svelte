<!--
	@component Marks a fault on the link between two managers: a cross if the link is cut, or a label with its delay and
	packet loss.
-->
<script lang="ts">
	import type { Link } from './raft-links.ts';
	import { translate } from '../motion.ts';

	let { trouble, peek }: { trouble: NonNullable<Link['trouble']>; peek: boolean } = $props();
</script>

<g transform={translate(trouble)}>
	{#if trouble.isCut}
		<circle r={peek ? 5 : 9} />
		<path class="cross" d={peek ? 'M-2-2l4 4M2-2l-4 4' : 'M-3.5-3.5l7 7M3.5-3.5l-7 7'} />
	{:else if trouble.text === ''}
		<circle r="3" />
	{:else}
		<rect x={-trouble.width / 2} y="-9" width={trouble.width} height="18" rx="3" />
		<text y="4">{trouble.text}</text>
	{/if}
</g>

<style>
	/* Let clicks reach the link underneath. */
	g {
		pointer-events: none;
	}

	rect,
	circle {
		fill: var(--bad-soft);
		stroke: var(--bad-ink);
		stroke-width: 1.2;
	}

	.cross {
		fill: none;
		stroke: var(--bad-ink);
		stroke-width: 1.8;
		stroke-linecap: round;
	}

	text {
		fill: var(--bad-ink);
		font: 600 11px/1 var(--sans);
		text-anchor: middle;
	}
</style>
