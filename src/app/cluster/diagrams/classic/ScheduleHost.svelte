<!--
	@component Draws how full a host is in a scheduling decision: a square for each container, and a bar for its reserved
	memory. What the new container adds is highlighted, and an amount that doesn't fit runs over the bar's end.
-->
<script lang="ts">
	import { range } from 'd3';
	import { fromAction } from 'svelte/attachments';
	import type { DecisionRow } from '../../../../core/view/classic/schedule.ts';
	import type { Box } from '../layout/boxes.ts';
	import { firstThatFits, textWidth } from '../layout/text.ts';
	import { appear, TIMES } from '../motion.ts';

	interface Props {
		row: DecisionRow;
		box: Box;
		/** True if the host passed the filters, but has no room. */
		isFull: boolean;
		moves: boolean;
	}

	let { row, box, isFull, moves }: Props = $props();
	const PAD = 7;
	const PITCH = 14;
	/** The share of the box's width that the whole memory takes. The rest is for what doesn't fit. */
	const CAPACITY = 0.88;
	let name = $derived(firstThatFits([row.node], box.width - 2 * PAD, 12.5, 'mono'));
	let middle = $derived(box.y + (row.memory ? 12 : box.height / 2));
	let first = $derived(box.x + 2 * PAD + textWidth(name, 12.5, 'mono'));
	let count = $derived(row.containers + Number(row.isChosen));
	let hasSquares = $derived(first + count * PITCH <= box.x + box.width - 2);
	let bar = $derived({ x: box.x + PAD, y: box.y + box.height - 12, width: (box.width - 2 * PAD) * CAPACITY });
	const widthOf = (memory: number): number => bar.width * Math.min(1 / CAPACITY, memory / (row.memory!.total || 1));
	let arrival = $derived({ moves, delay: TIMES.max });
</script>

<text class="name" x={box.x + PAD} y={middle + 4.3}>{name}</text>
{#if hasSquares}
	{#each range(row.containers) as i (i)}
		<rect class="container" x={first + i * PITCH} y={middle - 5.5} width="11" height="11" rx="2" />
	{/each}
	{#if row.isChosen}
		<g {@attach fromAction(appear, () => arrival)}>
			<rect class="new" x={first + row.containers * PITCH} y={middle - 5.5} width="11" height="11" rx="2" />
			<path class="plus" d="M{first + row.containers * PITCH + 2.5} {middle}h6m-3-3v6" />
		</g>
	{/if}
{:else}
	<text x={first} y={middle + 4.3}>{firstThatFits([`${count} ▪`], box.x + box.width - first, 12)}</text>
{/if}
{#if row.memory}
	{const { reserved, wanted } = $derived(row.memory)}
	{const added = $derived({ x: bar.x + widthOf(reserved), width: widthOf(reserved + wanted) - widthOf(reserved) })}
	<rect class="container" {...bar} width={widthOf(reserved)} height="7" />
	{#if row.isChosen}<rect class="new" y={bar.y} {...added} height="7" {@attach fromAction(appear, () => arrival)} />
	{:else if isFull}<rect class="excess" y={bar.y} {...added} height="7" />{/if}
	<rect class="capacity" {...bar} height="7" />
{/if}

<style>
	text {
		fill: var(--ink);
		font: 500 12px/1 var(--sans);
	}

	.name {
		font: 600 12.5px/1 var(--mono);
	}

	.container {
		fill: var(--ink-2);
	}

	.new {
		fill: var(--honey);
		stroke: var(--outline);
	}

	.plus {
		stroke: var(--on-honey);
		stroke-width: 1.4;
	}

	.excess {
		fill: var(--bad-soft);
		stroke: var(--bad-ink);
		stroke-dasharray: 3 2;
	}

	.capacity {
		fill: none;
		stroke: var(--ink-2);
	}
</style>
