<!-- @component The line between two sides of a partition. Its label opens a menu that can repair the network. -->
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
		data-machine={split.machine}
		data-seq={seq}
		role="button"
		aria-label="{texts.machine.split}{texts.comma}{texts.raft.heal}"
		tabindex="-1"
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
		cursor: pointer;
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
