<!-- @component Draws a node and its tasks in the grid for large clusters, with the top left corner at the origin. -->
<script lang="ts">
	import type { NodeColumn } from '../../../../core/view/replicas/replicas.ts';
	import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
	import Cylinder from '../glyphs/Cylinder.svelte';
	import Machine from '../glyphs/Machine.svelte';
	import { nodeStyle } from '../glyphs/node-style.ts';
	import NodeSheet from '../glyphs/NodeSheet.svelte';
	import GridTasks from './GridTasks.svelte';
	import type { Cell } from './grid-cells.ts';
	import { textWidth } from '../layout/text.ts';
	import { outlineChange } from '../motion.ts';
	import { nodeLabel } from './task-tally.ts';

	interface Props {
		column: NodeColumn;
		width: number;
		height: number;
		/** Height of the node's header in px, or 0 if there's no space for its name. */
		head: number;
		pad: number;
		cells: readonly Cell[];
		texts: ClusterTexts;
		/** ID prefix of the diagram's SVG patterns (see Patterns.svelte). */
		patterns: string;
		reduced: boolean;
	}

	let { column, width, height, head, pad, cells, texts, patterns, reduced }: Props = $props();
	let mark = $derived(column.mark);
	let count = $derived(String(column.tasks.length));
	let sign = $derived(
		mark.availability === 'drain'
			? 'M1.5 15.5h12M3.5 15.5V1.5h8v14M9 8.2v1'
			: mark.availability === 'pause'
				? 'M5 4v9M10 4v9'
				: mark.state === 'unknown'
					? 'M4.6 5.4a3 3 0 1 1 4.4 2.6C7.9 8.7 7.5 9.2 7.5 10.2M7.5 13v.3'
					: ''
	);
	let nameWidth = $derived(textWidth(mark.machine, 11.5, 'mono'));
	let hasCount = $derived(!sign && column.tasks.length > 0 && nameWidth + 26 + count.length * 7 + 8 <= width);
</script>

<g
	class="node {nodeStyle(mark)}"
	data-mark="node {column.key}"
	data-machine={mark.machine}
	data-seq={mark.seq}
	role="graphics-symbol"
	aria-label={nodeLabel(column, texts)}
	use:outlineChange={{
		key: `${mark.state} ${mark.manager} ${mark.availability} ${mark.condition}${mark.away}`,
		reduced
	}}
>
	<NodeSheet {width} {height} rx={head ? 5 : 2} look={nodeStyle(mark)} />
	{#if head}
		<g transform="translate(13 {head / 2 + 2})"><Machine {mark} r={mark.leader ? 5.2 : 6} /></g>
		<text class="name" x="24" y={head / 2 + 6}>{nameWidth + 26 <= width ? mark.machine : ''}</text>
		{#if sign && nameWidth + 42 <= width}
			<path class="sign" transform="translate({width - 17} {head / 2 - 4}) scale(.78)" d={sign} />
		{:else if column.volumes[0] && nameWidth + 42 <= width}
			<g transform="translate({width - 11} {head / 2 + 2}) scale(.8)"><Cylinder volume={column.volumes[0]} /></g>
		{:else if hasCount}
			<text class="count" x={width - 8} y={head / 2 + 6}>{count}</text>
		{/if}
	{/if}
</g>
<g role="group" aria-label={mark.machine} transform="translate({pad} {head + pad})">
	<GridTasks {cells} {texts} {patterns} />
</g>

<style>
	.node {
		outline: none;
		cursor: pointer;
	}

	text {
		fill: var(--ink);
		font: 600 11.5px/1 var(--mono);
	}

	.far text {
		fill: var(--ink-2);
	}

	.count {
		fill: var(--ink-2);
		font-weight: 400;
		text-anchor: end;
	}

	.sign {
		fill: none;
		stroke: var(--ink-2);
		stroke-width: 1.7;
		stroke-linecap: round;
		stroke-linejoin: round;
	}
</style>
