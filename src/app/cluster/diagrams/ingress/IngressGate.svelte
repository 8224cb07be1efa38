<!-- @component The firewall in front of a port. It's dashed where it lets requests through, and solid where it stops them. -->
<script lang="ts">
	import Labels from '../glyphs/Labels.svelte';
	import type { PlacedGate } from './columns.ts';

	let { place }: { place: PlacedGate } = $props();
	let { gate, labels, x, y, width, height } = $derived(place);
</script>

<g class={{ blocks: gate.action !== 'pass', bar: labels.length === 0 }} data-gate={gate.action}>
	<rect {x} {y} {width} {height} rx={Math.min(4, width / 4)} />
	<Labels {labels} />
</g>

<style>
	rect {
		fill: var(--panel);
		stroke: var(--ink-3);
		stroke-dasharray: 4 3;
	}

	.blocks rect {
		fill: var(--bad-soft);
		stroke: var(--bad-ink);
		stroke-width: 1.4;
		stroke-dasharray: none;
	}

	.blocks.bar rect {
		fill: var(--bad-ink);
	}
</style>
