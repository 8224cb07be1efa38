<!-- @component Draws the volumes at the bottom of a node, each with its name and a summary of its contents. -->
<script lang="ts">
	import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
	import Cylinder from '../glyphs/Cylinder.svelte';
	import type { PlacedColumn } from './columns.ts';
	import type { PlacedVolume } from './volume-rows.ts';
	import { translate } from '../motion.ts';

	let { foot, texts }: { foot: PlacedColumn['foot']; texts: ClusterTexts } = $props();
</script>

{#snippet labelList(labels: PlacedVolume['labels'])}
	{#each labels as { kind, text, x, y }, i (i)}<text class={kind} {x} {y}>{text}</text>{/each}
{/snippet}

{#each foot.rows as { volume, y, height, labels } (volume?.name)}
	{@const transform = translate({ x: foot.x, y: foot.y + y })}
	{#if volume}
		<g
			class="volume"
			{transform}
			data-mark="volume {volume.machine} {volume.name}"
			data-menu="volume"
			data-seq={volume.seq}
			role="graphics-symbol"
			aria-label={texts.volumes.label(volume)}
		>
			<rect class="hit" width={foot.width} {height} rx="4" />
			<g transform="translate(10 11)"><Cylinder {volume} /></g>
			{@render labelList(labels)}
			<rect class="ring" x="-1" y="-1" width={foot.width + 2} height={height + 2} rx="5" />
		</g>
	{:else}
		<g {transform}>{@render labelList(labels)}</g>
	{/if}
{/each}

<style>
	.volume {
		outline: none;
		cursor: pointer;
	}

	.hit {
		fill: transparent;
	}

	.volume:hover .hit {
		fill: var(--hover);
	}

	.name {
		fill: var(--ink);
		font: 500 11.5px/1 var(--mono);
	}

	.facts {
		fill: var(--ink-2);
		font: 500 11.5px/1 var(--sans);
	}

	.ring {
		display: none;
		fill: none;
		stroke: var(--focus);
		stroke-width: 2;
	}

	.volume:focus-visible > .ring {
		display: inline;
	}
</style>
