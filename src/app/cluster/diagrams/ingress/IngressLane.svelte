<!-- @component A machine as a lane across the Ingress diagram. -->
<script lang="ts">
	import type { Words } from '../../../../languages/en/cluster.ts';
	import Machine from '../glyphs/Machine.svelte';
	import { nodeLook } from '../glyphs/node-look.ts';
	import NodeSheet from '../glyphs/NodeSheet.svelte';
	import { NAME_X } from './lanes.ts';
	import type { Places } from './places.ts';

	let { lane, words }: { lane: Places['lanes'][number]; words: Words } = $props();
	let { mark, x, y, width, height } = $derived(lane);
</script>

{#if mark}
	<g
		class="lane"
		transform="translate({x} {y})"
		data-mark="node {mark.machine}"
		data-machine={mark.machine}
		data-seq={mark.seq}
		role="graphics-symbol"
		aria-label={words.machine.label(mark)}
	>
		<NodeSheet {width} {height} look={nodeLook(mark)} />
		<g transform="translate({NAME_X / 2} {height / 2})"><Machine {mark} r={7} /></g>
		<text class="name" x={NAME_X} y={height / 2 - 2.5}>{mark.machine}</text>
		<text class="address" x={NAME_X} y={height / 2 + 11}>{mark.address}</text>
	</g>
{:else}
	<text x={x + NAME_X} y={y + height / 2 + 4}>{words.ingress.outside}</text>
{/if}

<style>
	.lane {
		outline: none;
		cursor: pointer;
	}

	text {
		fill: var(--ink-2);
		font: 400 11.5px/1 var(--sans);
	}

	.name {
		fill: var(--ink);
		font: 600 12px/1 var(--mono);
	}

	.address {
		font: 400 11px/1 var(--mono);
	}
</style>
