<!-- @component Draws the lasting arrow from a follower to the leader to which it has forwarded a request. -->
<script lang="ts">
	import { straight } from '../layout/paths.ts';
	import { translate } from '../motion.ts';
	import type { ForwardArrow } from './raft-links.ts';

	let { arrow }: { arrow: ForwardArrow } = $props();
	let { from, to, label } = $derived(arrow);
	let degrees = $derived((Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI);
</script>

<!-- The diagram's description says the same, so screen readers skip the arrow. -->
<g class="forward" aria-hidden="true">
	<path class="shaft" d={straight([from, to])} />
	<path class="head" d="M3 0l-12 -6v12z" transform="{translate(to)} rotate({degrees})" />
	{#if label}
		<g transform={translate(label)}>
			<rect x={-label.width / 2} y="-10" width={label.width} height="20" rx="4" />
			<text y="4.2">{label.text}</text>
		</g>
	{/if}
</g>

<style>
	/* Let clicks reach the link underneath. */
	.forward {
		pointer-events: none;
	}

	.shaft {
		fill: none;
		stroke: var(--req);
		stroke-width: 2.6;
	}

	.head {
		fill: var(--req);
	}

	rect {
		fill: var(--panel);
		stroke: var(--req);
		stroke-width: 1.2;
	}

	text {
		fill: var(--req);
		font: 600 12px/1 var(--sans);
		text-anchor: middle;
	}
</style>
