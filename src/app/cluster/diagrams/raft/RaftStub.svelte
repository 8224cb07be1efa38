<!--
	@component Draws a small label for a machine that isn't a manager. Machines outside the swarm have a dashed circle as
	their icon.
-->
<script lang="ts">
	import type { MachineMark } from '../../../../core/view/machine-mark.ts';
	import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
	import Machine from '../glyphs/Machine.svelte';
	import { nodeStyle } from '../glyphs/node-style.ts';
	import NodeSheet from '../glyphs/NodeSheet.svelte';
	import { textWidth } from '../layout/text.ts';
	import { glide, translate } from '../motion.ts';
	import { STUB, type StubLayout } from './raft-stubs.ts';

	let { mark, place, texts, moves }: { mark: MachineMark; place: StubLayout; texts: ClusterTexts; moves: boolean } =
		$props();
	let isOutside = $derived(mark.state === 'none');
</script>

<g
	class="stub"
	transform={translate(place)}
	data-mark="{isOutside ? 'node' : 'worker'} {mark.machine}"
	data-machine={mark.machine}
	data-seq={mark.seq}
	role="graphics-symbol"
	aria-label={isOutside ? `${mark.machine}${texts.comma}${texts.raft.outsider(mark)}` : texts.machine.label(mark)}
	use:glide={{ x: place.x, y: place.y, moves }}
>
	{#if place.hasName}
		<NodeSheet
			x={-STUB.shape}
			y={-STUB.height / 2}
			width={place.width}
			height={STUB.height}
			rx={5}
			look={nodeStyle(mark)}
		/>
		<text class="name" x={STUB.name} y="4.2">{mark.machine}</text>
		<text x={STUB.name + textWidth(mark.machine, 12, 'mono') + STUB.space} y="4.2">{place.note}</text>
	{/if}
	{#if isOutside && mark.condition === 'up'}
		<circle r="5" />
	{:else}
		<Machine mark={{ ...mark, leader: false }} r={6.5} ring={!place.hasName} />
	{/if}
</g>

<style>
	.stub {
		outline: none;
		cursor: pointer;
	}

	text {
		fill: var(--ink-2);
		font: 500 12px/1 var(--sans);
	}

	.name {
		fill: var(--ink);
		font: 600 12px/1 var(--mono);
	}

	circle {
		fill: var(--paper);
		stroke: var(--ink-2);
		stroke-width: 1.3;
		stroke-dasharray: 2 2;
	}

	.stub:focus-visible circle {
		stroke: var(--focus);
		stroke-width: 3;
	}
</style>
