<!-- @component Draws a machine's row with its icon and name. A view adds its content, relative to the row's corner. -->
<script lang="ts">
	import type { Snippet } from 'svelte';
	import { fromAction } from 'svelte/attachments';
	import type { SVGAttributes } from 'svelte/elements';
	import Labels from '../glyphs/Labels.svelte';
	import Machine from '../glyphs/Machine.svelte';
	import { nodeStyle } from '../glyphs/node-style.ts';
	import NodeSheet from '../glyphs/NodeSheet.svelte';
	import { glide, outlineChange, translate } from '../motion.ts';
	import type { FrameRow } from './frame.ts';
	import { headLabels, isCutOff, type RowHead, type Subtitle } from './row-head.ts';

	interface Props extends Omit<SVGAttributes<SVGGElement>, 'children'> {
		row: FrameRow;
		head: RowHead;
		/** The words for below the name. The first that fits is drawn. */
		subtitles: readonly Subtitle[];
		/** The row's accessible name. */
		label: string;
		/** How the row stands in relation to the others. */
		emphasis?: 'subject' | 'usual' | 'dim';
		/** The machine's role in Raft, if it should decide the icon. */
		raftRole?: string | undefined;
		moves: boolean;
		reduced: boolean;
		children?: Snippet;
	}

	let {
		row,
		head,
		subtitles,
		label,
		emphasis = 'usual',
		raftRole,
		moves,
		reduced,
		children,
		...rest
	}: Props = $props();
	let { x, y, width, height, node } = $derived(row);
	let mark = $derived(raftRole ? { ...node.mark, leader: raftRole === 'leader' } : node.mark);
	let labels = $derived(headLabels(node, subtitles, head, height));
</script>

<g
	class="node {emphasis}"
	transform={translate(row)}
	data-mark="node {node.key}"
	data-machine={mark.machine}
	data-side={node.side < 0 ? undefined : String.fromCharCode(65 + node.side)}
	data-seq={mark.seq}
	role="graphics-symbol"
	aria-label={label}
	{...rest}
	{@attach fromAction(glide, () => ({ x, y, moves }))}
	{@attach fromAction(outlineChange, () => ({
		key: `${mark.state} ${mark.manager} ${mark.availability} ${mark.condition}${mark.away}${raftRole}`,
		reduced
	}))}
>
	<NodeSheet {width} {height} rx={height < 24 ? 4 : 6} look={nodeStyle(mark)} />
	<g transform="translate({head.x / 2} {height / 2})">
		<Machine
			{mark}
			r={mark.leader || mark.isStranded ? head.r - 1.5 : head.r}
			candidate={raftRole === 'candidate'}
			isCutOff={isCutOff(node)}
		/>
	</g>
	<g aria-hidden="true"><Labels {labels} /></g>
	{#if emphasis === 'subject'}<rect class="glow" {width} {height} rx="6" />{/if}
	{@render children?.()}
</g>

<style>
	.node {
		outline: none;
		cursor: pointer;
	}

	.dim {
		opacity: 0.45;
	}

	.glow {
		fill: none;
		stroke: var(--honey);
		stroke-width: 2.5;
	}
</style>
