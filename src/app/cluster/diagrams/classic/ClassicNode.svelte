<!-- @component Draws a node of standalone Swarm as a row, with its name, status, agent and containers. -->
<script lang="ts">
	import { fromAction } from 'svelte/attachments';
	import type { ClassicNode } from '../../../../core/view/classic/architecture.ts';
	import type { ClassicTexts } from '../../../../core/view/text/classic.ts';
	import type { DiagramSize } from '../diagram-props.ts';
	import Machine from '../glyphs/Machine.svelte';
	import type { NodeStyle } from '../glyphs/node-style.ts';
	import NodeSheet from '../glyphs/NodeSheet.svelte';
	import TaskBox from '../glyphs/TaskBox.svelte';
	import { labelAt, mono, widthIn } from '../layout/labels.ts';
	import type { Box } from '../layout/boxes.ts';
	import { firstThatFits, textWidth } from '../layout/text.ts';
	import { appear, leave, outlineChange } from '../motion.ts';

	interface Props {
		node: ClassicNode;
		place: Box;
		size: DiagramSize;
		texts: ClassicTexts;
		moves: boolean;
		reduced: boolean;
	}

	const BOX = { height: 26, inset: 9, font: mono(12) };

	let { node, place, size, texts, moves, reduced }: Props = $props();
	let peek = $derived(size === 'peek');
	let look = $derived.by((): NodeStyle => {
		if (node.state === 'Unhealthy') return 'failed';
		if (node.condition !== 'up') return node.condition === 'off' ? 'off' : 'stopped';
		return node.state === 'unknown' || node.state === 'Pending' ? 'apart' : 'usual';
	});
	let shown = $derived(node.name || texts.unnamed);
	let nameWidth = $derived(textWidth(shown, 13, 'mono'));
	/**
	 * True if the row is tall enough to show the address on its own line. Otherwise the address follows the name, if it
	 * fits.
	 */
	let isHigh = $derived(place.height > 58);
	let isAddressBeside = $derived(!isHigh && size === 'focus' && place.width >= 440);
	/** Width of the row's header, in px. The containers are drawn to the right of it. */
	let head = $derived(
		size === 'phone' ? place.width : Math.min(place.width, Math.max(124, nameWidth + (isAddressBeside ? 136 : 0)) + 44)
	);
	let bars = $derived.by(() => {
		const space = place.width - head - 22;
		const shown: { name: string; isRunning: boolean; x: number; width: number }[] = [];
		if (size !== 'focus' || space < 30) return { shown, left: 0 };
		let x = 0;
		for (const { name, isRunning } of node.containers) {
			const width = widthIn(name, BOX.font) + 2 * BOX.inset;
			if (x + width > space - (shown.length + 1 < node.containers.length ? 30 : 0)) break;
			shown.push({ name, isRunning, x, width });
			x += width + 6;
		}
		return { shown, left: node.containers.length - shown.length };
	});
	let middle = $derived(place.y + place.height / 2);
	let barsEnd = $derived(bars.shown.reduce((end, { x, width }) => Math.max(end, x + width + 6), 0));
	/** On phones, show the number of containers instead of drawing them. */
	let count = $derived(size === 'phone' && node.containers.length > 0 ? `${node.containers.length} ▪` : '');
</script>

<g
	class="node {node.state}"
	data-mark={peek ? undefined : `node ${node.address}`}
	data-machine={node.machine || undefined}
	data-seq={node.seq}
	data-state={node.state}
	role="graphics-symbol"
	aria-label={texts.nodeLabel(node)}
	{@attach fromAction(appear, () => ({ moves }))}
	out:leave={{ moves }}
	{@attach fromAction(outlineChange, () => ({ key: `${node.state} ${node.condition}`, reduced }))}
>
	<NodeSheet {...place} rx={peek ? 3 : 6} {look} />
	<g transform="translate({place.x + (peek ? 12 : 20)} {peek ? middle : place.y + 15})">
		<Machine mark={{ shape: 'worker', leader: false, condition: node.condition }} r={peek ? 6 : 8} />
	</g>
	{#if peek}
		<text class="peek-name" x={place.x + 24} y={middle + 4}>
			{firstThatFits([shown], place.width - 28, 11, 'mono')}
		</text>
	{:else}
		<text class="name" x={place.x + 36} y={place.y + 19.5}>{firstThatFits([shown], head - 42, 13, 'mono')}</text>
		<text class="state" x={place.x + 12} y={place.y + 37}>
			{firstThatFits([texts.nodeState(node), node.state], head - 16, 12)}
		</text>
		{#if isHigh}
			<text class="address" x={place.x + 12} y={place.y + 53}>
				{firstThatFits([node.address], head - 16, 11.5, 'mono')}
			</text>
		{:else if isAddressBeside}
			<text class="address" x={place.x + 46 + nameWidth} y={place.y + 19.5}>
				{firstThatFits([node.address], head - nameWidth - 50, 11.5, 'mono')}
			</text>
		{/if}
		{#if node.hasAgent}
			<!-- The flag icon shows that a `swarm join` agent is registering this node's address. -->
			<path class="agent" d="M{place.x + place.width - 18} {place.y + 16}v-10h8l-2.5 3 2.5 3h-8" />
		{/if}
		{#if count}
			<text class="count" x={place.x + place.width - 22} y={place.y + 19.5}>
				{firstThatFits([count], place.width - nameWidth - 62, 12)}
			</text>
		{/if}
		{#each bars.shown as bar (bar.name)}
			<g class="bar" transform="translate({place.x + head + bar.x} {middle - 13})">
				<TaskBox
					width={bar.width}
					height={BOX.height}
					look={bar.isRunning ? 'plain' : 'over'}
					order={0}
					labels={[labelAt(bar.name, BOX.inset, BOX.height / 2, BOX.font, 'inherit')]}
				/>
			</g>
		{/each}
		{#if bars.left > 0}<text class="more" x={place.x + head + barsEnd} y={middle + 4}>
				{texts.more(bars.left)}
			</text>{/if}
	{/if}
</g>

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

	.Unhealthy .state {
		fill: var(--bad-ink);
		font-weight: 600;
	}

	.address {
		font: 400 11.5px/1 var(--mono);
	}

	.peek-name {
		fill: var(--ink);
		font: 500 11px/1 var(--mono);
	}

	.agent {
		fill: none;
		stroke: var(--ink);
		stroke-width: 1.4;
		stroke-linejoin: round;
		stroke-linecap: round;
	}

	.count {
		text-anchor: end;
	}
</style>
