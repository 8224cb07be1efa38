<!-- @component The line between two sides of a partition. The button that joins them is one of the controls. -->
<script lang="ts">
	import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
	import Labels from '../glyphs/Labels.svelte';
	import type { Split } from './frame.ts';

	let { split, seq, texts }: { split: Split; seq: number | undefined; texts: ClusterTexts } = $props();
	let { x, y, width, height, label } = $derived(split);
</script>

<g data-split={split.side}>
	<path d="M{label.x + label.width + 8} {y + height / 2}H{x + width}M{x - 8} {y + height / 2}H{label.x - 5}" />
	<g
		data-mark="cut {split.side}"
		data-on={split.machine}
		data-seq={seq}
		role="graphics-symbol"
		aria-label={texts.machine.split}
	>
		<rect class="hit" x={label.x - 4} {y} width={label.width + 8} {height} />
		<Labels labels={[label]} />
		<rect class="ring" x={label.x - 4} {y} width={label.width + 8} {height} rx="4" />
	</g>
</g>

<style>
	path {
		stroke: var(--bad-ink);
		stroke-width: 2;
		stroke-dasharray: 7 5;
	}

	[data-mark] {
		outline: none;
	}

	.hit {
		fill: transparent;
	}

	.ring {
		display: none;
		fill: none;
		stroke: var(--focus);
		stroke-width: 2;
	}

	:focus-visible > .ring {
		display: inline;
	}
</style>
