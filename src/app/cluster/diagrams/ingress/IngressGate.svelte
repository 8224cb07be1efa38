<!-- @component The firewall in front of a port. It's dashed where it lets requests through, and solid where it stops them. -->
<script lang="ts">
	import type { PlacedGate } from './ingress-layout.ts';

	let { place }: { place: PlacedGate } = $props();
	let { gate, lines, x, y, width, height } = $derived(place);
</script>

<g class:blocks={gate.action !== 'pass'} transform="translate({x} {y})" data-gate={gate.action} aria-hidden="true">
	<rect {width} {height} rx="4" />
	<text class="chain" x={width / 2} y="12">{lines[0]}</text>
	<text class="verdict" x={width / 2} y="25">{lines[1]}</text>
</g>

<style>
	g {
		pointer-events: none;
	}

	rect {
		fill: var(--panel);
		stroke: var(--ink-3);
		stroke-dasharray: 4 3;
	}

	text {
		fill: var(--ink);
		font: 400 11.5px/1 var(--sans);
		text-anchor: middle;
	}

	.chain {
		font: 400 11px/1 var(--mono);
	}

	.blocks rect {
		fill: var(--bad-soft);
		stroke: var(--bad-ink);
		stroke-width: 1.4;
		stroke-dasharray: none;
	}

	.blocks .verdict {
		fill: var(--bad-ink);
		font-weight: 600;
	}
</style>
