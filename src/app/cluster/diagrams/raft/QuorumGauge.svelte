<!--
	@component Shows whether the managers have a quorum. Draws one hexagon per manager, and a thick line after the number
	needed for a quorum.
-->
<script lang="ts">
	import type { Quorum } from '../../../../core/view/raft/raft.ts';
	import { hexagon } from '../../../ui/icons/hexagon.ts';
	import type { GaugeLayout } from './raft-layout.ts';
	import { translate } from '../motion.ts';

	let { quorum, place }: { quorum: Quorum; place: GaugeLayout } = $props();
	const R = 8.5;
	const STEP = 19;
	/** Sort reachable managers first, so that the gauge fills up towards the quorum line. */
	let marks = $derived([...quorum.marks].sort((a, b) => Number(b.reachable) - Number(a.reachable)));
	let ruleX = $derived(place.cellsX + quorum.needed * STEP + 1);
	let x = (i: number): number => place.cellsX + R + i * STEP + (i >= quorum.needed ? 9 : 0);
	let lines = $derived([...place.lines, ...place.notes]);
</script>

<g class="gauge" class:lost={!quorum.holds} transform={translate(place)}>
	<text y="4.5">{place.title}</text>
	{#each marks as mark, i (mark.machine)}
		<polygon
			class="cell"
			class:reachable={mark.reachable}
			transform="translate({x(i)} 0)"
			points={hexagon(R)}
			data-reachable={mark.reachable}
		/>
	{/each}
	<rect class="rule" x={ruleX} y="-15" width="3.6" height="30" />
	{#each lines as line, i (i)}
		<text class:tolerance={i < place.lines.length} x={place.textX} y={4.5 + 16 * (i - (lines.length - 1) / 2)}
			>{line}</text
		>
	{/each}
</g>

<style>
	.cell {
		fill: none;
		stroke: var(--ink);
		stroke-width: 1.3;
		stroke-dasharray: 2.4 2;
		transition: fill var(--t-mark) var(--e-out);
	}

	.reachable {
		fill: var(--ink);
		stroke-dasharray: none;
	}

	.rule {
		fill: var(--honey);
		stroke: var(--outline);
		stroke-width: 0.7;
	}

	text {
		fill: var(--ink-2);
		font: 500 12px/1 var(--sans);
	}

	.tolerance {
		fill: var(--ink);
		font-weight: 600;
		font-size: 13px;
	}

	.lost .tolerance {
		fill: var(--bad-ink);
	}
</style>
