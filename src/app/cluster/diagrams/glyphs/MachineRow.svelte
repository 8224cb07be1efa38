<!--
	@component Draws a machine as a row: its background, icon and name, and lines of text below the name. Must be a direct
	child of the element that has `data-mark`.
-->
<script lang="ts">
	import type { MachineMark } from '../../../../core/view/machine-mark.ts';
	import { SUBTITLE, type RowHead } from './machine-row.ts';
	import Machine from './Machine.svelte';
	import { nodeStyle } from './node-style.ts';
	import NodeSheet from './NodeSheet.svelte';

	interface Props {
		mark: MachineMark;
		width: number;
		height: number;
		head: RowHead;
		/** The lines of the name, if it has to be wrapped. */
		name?: readonly string[];
		subtitles?: readonly { text: string; isFault?: boolean }[];
	}

	let { mark, width, height, head, name = [mark.machine], subtitles = [] }: Props = $props();
	let look = $derived(nodeStyle(mark));
	const baseline = (line: number): number =>
		height / 2 + 4 + (line - (name.length + subtitles.length - 1) / 2) * SUBTITLE.line;
</script>

<NodeSheet {width} {height} rx={height < 24 ? 4 : 6} {look} />
<g transform="translate({head.x / 2} {height / 2})"><Machine {mark} r={mark.leader ? head.r - 1.5 : head.r} /></g>
<g class={look} aria-hidden="true">
	{#each name as line, i (i)}
		<text class="name" x={head.x} y={baseline(i)} style:font-size="{head.px}px">{line}</text>
	{/each}
	{#each subtitles as { text, isFault }, i (i)}
		<text class:fault={isFault} x={head.x} y={baseline(name.length + i)}>{text}</text>
	{/each}
</g>

<style>
	text {
		fill: var(--ink-2);
		font: 500 11.5px/1 var(--sans);
	}

	.name {
		fill: var(--ink);
		font-weight: 600;
		font-family: var(--mono);
		text-rendering: geometricPrecision;
	}

	.far .name,
	.apart .name {
		fill: var(--ink-2);
	}

	.fault {
		fill: var(--bad-ink);
		font-weight: 600;
	}
</style>
