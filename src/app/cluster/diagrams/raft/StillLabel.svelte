<!-- @component Draws a framed label of a Raft still. -->
<script lang="ts">
	import { translate } from '../motion.ts';
	import { LABEL_LINE, TAIL, type StillLabel } from './still-layout.ts';

	interface Props {
		label: StillLabel;
		/** True to point at the machine above the label. */
		hasTail?: boolean;
		isMono?: boolean;
	}

	let { label, hasTail = false, isMono = false }: Props = $props();
	let { lines, px, tone, width, height } = $derived(label);
</script>

<g class={tone} class:mono={isMono} transform={translate(label)} data-note={hasTail ? '' : undefined}>
	<rect {width} {height} rx="5" />
	{#if hasTail}<path d="M{width / 2 - TAIL} 1l{TAIL} {-TAIL}l{TAIL} {TAIL}" />{/if}
	{#each lines as line, i (i)}
		<text x={width / 2} y={4 + px / 2.8 + (i + 0.5) * LABEL_LINE} style:font-size="{px}px">{line}</text>
	{/each}
</g>

<style>
	g {
		color: var(--focus);
		pointer-events: none;
	}

	.good {
		color: var(--ok-ink);
	}

	.bad {
		color: var(--bad-ink);
	}

	rect,
	path {
		fill: var(--panel);
		stroke: currentcolor;
		stroke-width: 1.4;
	}

	text {
		fill: currentcolor;
		font-weight: 600;
		font-family: var(--sans);
		text-anchor: middle;
	}

	.mono text {
		font-family: var(--mono);
	}

	.tag {
		color: var(--on-honey);
	}

	.tag rect,
	.tag path {
		fill: var(--honey);
		stroke: var(--outline);
		stroke-width: 1;
	}
</style>
