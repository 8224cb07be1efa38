<!-- @component One node of the Ingress diagram: its published port, its name, its virtual server. -->
<script lang="ts">
	import type { IngressRow } from '../../core/view/ingress.ts';
	import type { Words } from '../../languages/en/cluster.ts';
	import Machine from './glyphs/Machine.svelte';
	import type { IngressPlace } from './layout/ingress-places.ts';
	import { firstThatFits, textWidth } from './layout/text.ts';
	import { leave } from './motion.ts';

	interface Props {
		row: IngressRow;
		place: IngressPlace;
		/** A request went through its virtual server. */
		inUse: boolean;
		peek: boolean;
		words: Words;
		moves: boolean;
	}

	let { row, place, inUse, peek, words, moves }: Props = $props();
	let open = $derived(row.port.state === 'open' || row.port.state === 'host');
</script>

<g
	class="row"
	class:far={row.mark.condition !== 'up'}
	data-mark="node {row.machine}"
	data-machine={row.machine}
	data-seq={row.mark.seq}
	data-port={open ? row.port.number : undefined}
	role="graphics-symbol"
	aria-label="{words.machine.label(row.mark)}{words.comma}{row.port.number} {words.ingress.table.portState[
		row.port.state
	]}"
	out:leave={{ moves }}
>
	<rect
		class="sheet"
		x={place.node.x}
		y={place.node.y}
		width={place.node.width}
		height={place.node.height}
		rx={peek ? 3 : 6}
	/>
	<rect
		class="tab {row.port.state}"
		x={place.tab.x}
		y={place.tab.y}
		width={place.tab.width}
		height={place.tab.height}
		rx="2"
	/>
	{#if peek}
		{#if place.node.height >= 11}
			<text class="peek-name" x={place.nameX} y={place.y + 3.8}
				>{firstThatFits([row.machine], place.node.width - 7, 11, 'mono')}</text
			>
		{/if}
	{:else}
		<text class="port {row.port.state}" x={place.tab.x + place.tab.width / 2} y={place.y + 4}
			>{open || row.port.state === 'host-elsewhere' ? row.port.number : ''}</text
		>
		<g transform="translate({(place.node.x + place.nameX) / 2} {place.y})"
			><Machine mark={row.mark} r={place.nameX - place.node.x < 30 || place.node.height < 30 ? 6 : 7.5} /></g
		>
		<text class="name" x={place.nameX} y={place.y + (place.address === 'below' ? -2.5 : 4.2)}>{row.machine}</text>
		{#if place.address === 'below'}
			<text class="address" x={place.nameX} y={place.y + 11.5}>{row.mark.address}</text>
		{:else if place.address === 'beside'}
			<text class="address" x={place.nameEnd - 5 - textWidth(row.mark.address, 11, 'mono')} y={place.y + 4.2}
				>{row.mark.address}</text
			>
		{/if}
		{#if row.hasVirtualServer}
			<g class="server" class:in-use={inUse}>
				<rect x={place.server.x} y={place.server.y} width={place.server.width} height={place.server.height} rx="4" />
				<text x={place.server.x + place.server.width / 2} y={place.y + 4}>IPVS</text>
			</g>
		{/if}
	{/if}
	<rect
		class="ring"
		x={place.tab.x - 3.5}
		y={place.node.y - 3.5}
		width={place.node.x + place.node.width - place.tab.x + 7}
		height={place.node.height + 7}
		rx="8"
	/>
</g>

<style>
	text {
		fill: var(--ink-2);
		font: 500 12px/1 var(--sans);
		text-anchor: middle;
	}

	.row {
		outline: none;
		cursor: pointer;
	}

	.sheet {
		fill: var(--panel);
		stroke: var(--line-2);
	}

	.row:hover .sheet {
		stroke: var(--ink);
	}

	.far .sheet {
		fill: none;
		stroke-dasharray: 4 3;
	}

	.tab {
		fill: var(--solid);
		stroke: var(--solid);
	}

	.far .tab {
		fill: var(--ink-3);
		stroke: var(--ink-3);
	}

	.tab.host-elsewhere,
	.tab.none {
		fill: none;
		stroke: var(--ink-3);
		stroke-dasharray: 3 2.5;
	}

	.port {
		fill: var(--on-solid);
		font: 600 12px/1 var(--mono);
	}

	.port.host-elsewhere {
		fill: var(--ink-3);
	}

	.name,
	.address,
	.peek-name {
		text-anchor: start;
	}

	.name {
		fill: var(--ink);
		font: 600 12px/1 var(--mono);
	}

	.address {
		font: 400 11px/1 var(--mono);
	}

	.peek-name {
		fill: var(--ink);
		font: 500 11px/1 var(--mono);
	}

	.server rect {
		fill: var(--panel);
		stroke: var(--line-2);
	}

	.server text {
		font: 500 12px/1 var(--mono);
	}

	.in-use rect {
		fill: var(--honey-soft);
		stroke: var(--outline);
		stroke-width: 1.5;
	}

	.in-use text {
		fill: var(--ink);
		font-weight: 600;
	}

	.ring {
		display: none;
		fill: none;
		stroke: var(--focus);
		stroke-width: 2;
	}

	.row:focus-visible > .ring {
		display: inline;
	}
</style>
