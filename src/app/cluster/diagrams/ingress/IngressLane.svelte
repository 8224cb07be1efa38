<!-- @component Draws a machine as a horizontal lane across the Ingress diagram. -->
<script lang="ts">
	import type { MachineAccess } from '../../../../core/view/ingress/access.ts';
	import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
	import Machine from '../glyphs/Machine.svelte';
	import { nodeStyle } from '../glyphs/node-style.ts';
	import NodeSheet from '../glyphs/NodeSheet.svelte';
	import { LANE_LINE } from './lane-texts.ts';
	import { NAME_X } from './lanes.ts';
	import { SMALL } from './small-lanes.ts';
	import type { IngressLayout } from './ingress-layout.ts';

	let {
		lane,
		access,
		isSmall,
		texts
	}: {
		lane: IngressLayout['lanes'][number];
		access: MachineAccess | undefined;
		isSmall: boolean;
		texts: ClusterTexts;
	} = $props();
	let { mark, texts: content, x, y, width, height, farX } = $derived(lane);
	let nameX = $derived(isSmall ? SMALL.nameX : NAME_X);
	let t = $derived(texts.ingress.access);
	let details = $derived([
		...(access?.labels ?? []),
		...(access?.cards ?? []).flatMap((card) => [
			`${t.networks[card.network]} ${card.name} ${card.address}`,
			t.rules(card)
		])
	]);
	const baseline = (line: number, lines: number): number => height / 2 + 4 + (line - (lines - 1) / 2) * LANE_LINE;
</script>

{#if mark && content}
	<g
		class="lane"
		transform="translate({x} {y})"
		data-mark="node {mark.machine}"
		data-machine={mark.machine}
		data-seq={mark.seq}
		role="img"
		aria-label={[texts.machine.label(mark), ...details].join(texts.comma)}
	>
		<NodeSheet {width} {height} look={nodeStyle(mark)} />
		<g transform="translate({nameX / 2} {height / 2})"><Machine {mark} r={isSmall ? 5 : 7} /></g>
		<g aria-hidden="true">
			<text
				class="name"
				style:font-size={isSmall ? `${SMALL.px}px` : undefined}
				x={nameX}
				y={baseline(0, content.near.length + 1)}
				>{mark.machine}{#if content.labels}<tspan class="address" dx="7">{content.labels}</tspan>{/if}</text
			>
			{#each content.near as { text, kind }, i (i)}<text
					class={kind}
					x={NAME_X}
					y={baseline(i + 1, content.near.length + 1)}>{text}</text
				>{/each}
			{#each content.far as { text, kind }, i (i)}<text class={kind} x={farX - x} y={baseline(i, content.far.length)}
					>{text}</text
				>{/each}
		</g>
	</g>
{:else}
	<text aria-hidden="true" x={x + NAME_X} y={y + height / 2 + 4}>{texts.ingress.outside}</text>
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

	.name {
		fill: var(--ink);
		font: 600 12px/1 var(--mono);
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
