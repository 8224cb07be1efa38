<!--
	@component Draws one node's result in a scheduling decision: a check mark for each filter that it passed, a cross
	where it was rejected, and the host itself.
-->
<script lang="ts">
	import { fromAction } from 'svelte/attachments';
	import type { DecisionRow } from '../../../../core/view/classic/schedule.ts';
	import type { ScheduleLayout } from './schedule-layout.ts';
	import { curved } from '../layout/paths.ts';
	import { firstThatFits } from '../layout/text.ts';
	import { draw, TIMES } from '../motion.ts';
	import ScheduleHost from './ScheduleHost.svelte';

	interface Props {
		row: DecisionRow;
		layout: ScheduleLayout;
		filters: readonly string[];
		label: string;
		/** The node's labels and memory, as far as the container asks for them. */
		premises: string;
		seq: number;
		moves: boolean;
		peek: boolean;
	}

	let { row, layout, filters, label, premises, seq, moves, peek }: Props = $props();
	let y = $derived(layout.rows.get(row.node)!);
	let through = $derived(row.passed === filters.length);
	let weighed = $derived(through && row.rank > 0);
	let end = $derived(
		weighed ? layout.node.x - 4 : through ? layout.full : (layout.filters[row.passed] ?? layout.start)
	);
	let r = $derived(peek ? 4.5 : 8);
	let begin = $derived(layout.request ? layout.request.x + layout.request.width + 2 : layout.start - 4);
	let from = $derived(layout.request ? layout.request.y + layout.request.height / 2 : y);
	let boxHeight = $derived(Math.max(12, layout.rowHeight));
</script>

<g
	class={['row', { chosen: row.isChosen }]}
	data-mark={peek ? undefined : `row ${row.node}`}
	data-on={row.node}
	data-passed={row.passed}
	data-chosen={row.isChosen ? row.node : undefined}
	data-seq={seq}
	role="graphics-symbol"
	aria-label={premises ? `${label} (${premises})` : label}
>
	<path
		class="line"
		pathLength="1"
		d={curved([
			{ x: begin, y: from },
			{ x: layout.start, y },
			{ x: end, y }
		])}
		{@attach fromAction(draw, () => ({ moves, ms: TIMES.max }))}
	/>
	{#if !peek}
		<text class="premises" x={layout.node.x - 10} y={y - 12}>
			{firstThatFits([premises], layout.full - layout.start - 8, 12)}
		</text>
	{/if}
	{#each filters as filter, i (filter)}
		{#if i < row.passed}
			<g class="passed" transform="translate({layout.filters[i]} {y})">
				<circle {r} />{#if !peek}<path d="M-3.5.3l2.4 2.6 4.6-5.2" />{/if}
			</g>
		{:else if i === row.passed}
			<g class="stopped" transform="translate({layout.filters[i]} {y})">
				<circle {r} /><path d={peek ? 'M-2-2l4 4M2-2l-4 4' : 'M-3.2-3.2l6.4 6.4M3.2-3.2l-6.4 6.4'} />
			</g>
		{/if}
	{/each}
	{#if through && !weighed}
		<g class="stopped" transform="translate({layout.full} {y})">
			<circle {r} /><path d={peek ? 'M-2-2l4 4M2-2l-4 4' : 'M-3.2-3.2l6.4 6.4M3.2-3.2l-6.4 6.4'} />
		</g>
	{/if}
	{#if row.isChosen}
		<rect
			class="honey-outline"
			x={layout.node.x - 4.6}
			y={y - boxHeight / 2 - 4.6}
			width={layout.node.width + 9.2}
			height={boxHeight + 9.2}
			rx="8"
		/>
		<rect
			class="honey"
			x={layout.node.x - 3}
			y={y - boxHeight / 2 - 3}
			width={layout.node.width + 6}
			height={boxHeight + 6}
			rx="7"
		/>
	{/if}
	<rect
		class={['node', { out: !weighed }]}
		x={layout.node.x}
		y={y - boxHeight / 2}
		width={layout.node.width}
		height={boxHeight}
		rx={peek ? 3 : 5}
	/>
	{#if peek}
		<text class="name" x={layout.node.x + layout.node.width / 2} y={y + 4.3}>
			{firstThatFits([row.node], layout.node.width - 6, 11, 'mono')}
		</text>
	{:else}
		<ScheduleHost
			{row}
			box={{ ...layout.node, y: y - boxHeight / 2, height: boxHeight }}
			isFull={through && !weighed}
			{moves}
		/>
	{/if}
	<rect
		class="ring"
		x={layout.start - 4}
		y={y - boxHeight / 2 - 6}
		width={layout.node.x + layout.node.width - layout.start + 8}
		height={boxHeight + 12}
		rx="8"
	/>
</g>

<style>
	.row {
		outline: none;
	}

	.line {
		fill: none;
		stroke: var(--ink-3);
		stroke-width: 1.6;
	}

	.chosen .line {
		stroke: var(--req);
		stroke-width: 2.4;
	}

	.passed circle {
		fill: var(--panel);
		stroke: var(--ink);
		stroke-width: 1.3;
	}

	.passed path {
		fill: none;
		stroke: var(--ink);
		stroke-width: 1.8;
		stroke-linecap: round;
		stroke-linejoin: round;
	}

	.stopped circle {
		fill: var(--bad-soft);
		stroke: var(--bad-ink);
		stroke-width: 1.4;
	}

	.stopped path {
		fill: none;
		stroke: var(--bad-ink);
		stroke-width: 1.8;
		stroke-linecap: round;
	}

	text {
		fill: var(--ink);
		font: 500 12px/1 var(--sans);
		text-anchor: middle;
	}

	.premises {
		stroke: var(--panel);
		stroke-width: 4;
		paint-order: stroke;
		text-anchor: end;
	}

	.name {
		font: 500 11px/1 var(--mono);
	}

	.node {
		fill: var(--panel);
		stroke: var(--ink);
		stroke-width: 1.4;
	}

	.node.out {
		fill: none;
		stroke: var(--ink-3);
		stroke-dasharray: 4 3;
	}

	.node.out + .name {
		fill: var(--ink-2);
	}

	.honey {
		fill: none;
		stroke: var(--honey);
		stroke-width: 3;
	}

	.honey-outline {
		fill: none;
		stroke: var(--outline);
		stroke-width: 0.6;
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
