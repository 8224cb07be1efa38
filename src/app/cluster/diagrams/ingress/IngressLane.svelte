<!-- @component Draws a machine as a horizontal lane across the Ingress diagram. -->
<script lang="ts">
	import type { MachineAccess } from '../../../../core/view/ingress/access.ts';
	import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
	import { SUBTITLE } from '../glyphs/machine-row.ts';
	import MachineRow from '../glyphs/MachineRow.svelte';
	import type { Lane } from './ingress-layout.ts';

	let { lane, access, texts }: { lane: Lane; access: MachineAccess | undefined; texts: ClusterTexts } = $props();
	let { mark, head, texts: content, x, y, width, height, farX } = $derived(lane);
	let t = $derived(texts.ingress.access);
	let details = $derived([
		...(access?.labels ?? []),
		...(access?.cards ?? []).flatMap((card) => [
			`${t.networks[card.network]} ${card.name} ${card.address}`,
			t.rules(card)
		])
	]);
	const baseline = (line: number, lines: number): number => height / 2 + 4 + (line - (lines - 1) / 2) * SUBTITLE.line;
</script>

{#if mark && content}
	<g
		class="lane"
		class:dimmed={lane.isDimmed}
		transform="translate({x} {y})"
		data-mark="node {mark.machine}"
		data-machine={mark.machine}
		data-seq={mark.seq}
		role="img"
		aria-label={[texts.machine.label(mark), ...details].join(texts.comma)}
	>
		<MachineRow {mark} {width} {height} {head} subtitles={content.near} />
		<g aria-hidden="true">
			{#each content.far as { text, kind }, i (i)}<text class={kind} x={farX - x} y={baseline(i, content.far.length)}
					>{text}</text
				>{/each}
		</g>
	</g>
{:else}
	<text aria-hidden="true" x={x + head.x} y={y + height / 2 + 4}>{texts.ingress.outside}</text>
{/if}

<style>
	.lane {
		outline: none;
		cursor: pointer;
	}

	text {
		fill: var(--ink-2);
		font: 400 11.5px/1 var(--sans);
	}

	.dimmed {
		opacity: 0.4;
	}

	.address {
		font: 400 11px/1 var(--mono);
	}

	.open {
		font-size: 11px;
	}

	.closed {
		fill: var(--bad-ink);
		font-size: 11px;
		font-weight: 600;
	}
</style>
