<!--
	@component Draws a node's background, icon, name and status in the Replicas diagram. Its tasks are drawn separately.
-->
<script lang="ts">
	import type { MachineMark } from '../../../../core/view/machine-mark.ts';
	import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
	import Machine from '../glyphs/Machine.svelte';
	import { nodeStyle } from '../glyphs/node-style.ts';
	import NodeSheet from '../glyphs/NodeSheet.svelte';
	import type { PlacedColumn } from './columns.ts';
	import { outlineChange, translate } from '../motion.ts';

	interface Props {
		/** The node to draw, or undefined for the box that holds unassigned tasks. */
		node: { key: string; mark: MachineMark } | undefined;
		place: PlacedColumn;
		/** True to repeat the node's icon, large, in the space for its tasks. */
		isBare?: boolean;
		texts: ClusterTexts;
		reduced: boolean;
	}

	let { node, place, isBare = false, texts, reduced }: Props = $props();
	let { width, height } = $derived(place);
	let free = $derived(height - place.head.height);
	let radius = $derived(isBare ? Math.min(44, width * 0.28, free * 0.32) : 0);
</script>

{#snippet sheet()}
	<NodeSheet {width} {height} look={node ? nodeStyle(node.mark) : 'apart'} />
	{#each place.head.labels as { kind, text, x, y }, i (i)}
		<text class={kind} {x} {y}>{text}</text>
	{/each}
{/snippet}

{#if node}
	{@const { key, mark } = node}
	<g
		class="node {nodeStyle(mark)}"
		transform={translate(place)}
		data-mark="node {key}"
		data-machine={mark.machine}
		data-seq={mark.seq}
		role="graphics-symbol"
		aria-label={texts.machine.label(mark)}
		use:outlineChange={{
			key: `${mark.state} ${mark.manager} ${mark.availability} ${mark.condition}${mark.away}`,
			reduced
		}}
	>
		{@render sheet()}
		<g transform="translate(17 15)"><Machine {mark} r={mark.leader ? 6.2 : 7.5} /></g>
		{#if radius > 12}
			<g transform={translate({ x: width / 2, y: height - free / 2 - 4 })}><Machine {mark} r={radius} /></g>
		{/if}
	</g>
{:else}
	<g class="apart" transform={translate(place)}>{@render sheet()}</g>
{/if}

<style>
	.node {
		outline: none;
		cursor: pointer;
	}

	text {
		fill: var(--ink-2);
		font: 500 12px/1 var(--sans);
	}

	.name {
		fill: var(--ink);
		font: 600 13px/1 var(--mono);
	}

	.far .name {
		fill: var(--ink-2);
	}

	.title,
	.unnoticed {
		fill: var(--ink);
		font-weight: 600;
	}

	.address {
		fill: var(--ink-3);
		font: 400 11px/1 var(--mono);
	}
</style>
