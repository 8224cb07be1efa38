<!-- @component How many managers are needed and how many there are to reach: a cell each, a thick rule behind the needed number. -->
<script lang="ts">
	import type { Quorum } from '../../core/view/raft.ts';
	import type { Words } from '../../languages/en/cluster.ts';
	import { hexagon } from '../icons/hexagon.ts';
	import { wrap } from './layout/text.ts';

	let { quorum, words, room }: { quorum: Quorum; words: Words; /** Pixels from its left edge. */ room: number } =
		$props();
	const R = 8.5;
	const STEP = 19;
	/** Those that can be reached come first: the rule stands behind the needed number. */
	let marks = $derived([...quorum.marks].sort((a, b) => Number(b.reachable) - Number(a.reachable)));
	let ruleX = $derived(quorum.needed * STEP + 1);
	let x = (i: number): number => R + i * STEP + (i >= quorum.needed ? 9 : 0);
	let width = $derived(x(marks.length - 1) + R + 14);
	let first = $derived(wrap(words.raft.gauge(quorum), room - width, 14, 2));
</script>

<g class="gauge" class:lost={!quorum.holds}>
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
	{#each first as line, i (i)}<text class="tolerance" x={width} y={first.length > 1 ? -11 + 15 * i : -3}>{line}</text
		>{/each}
	<text x={width} y={first.length > 1 ? 19 : 13}>{words.raft.tolerate(quorum)}</text>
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
