<!-- @component Draws lines of text that a layout has placed. -->
<script lang="ts">
	import type { Label } from '../layout/labels.ts';
	import { round } from '../motion.ts';

	let { labels }: { labels: readonly Label[] } = $props();
	/** The distance from the top of a label to its baseline, in em. */
	const ASCENT = 0.86;
</script>

{#each labels as { text, x, y, width, height, font, tone, ground }, i (i)}
	{#if ground === 'plate'}<rect x={x - 2} {y} width={width + 4} {height} rx="2" />{/if}
	<text
		class={[tone, font.face, { halo: ground === 'halo' }]}
		x={round(x)}
		y={round(y + font.px * ASCENT)}
		font-size={font.px}
		font-weight={font.weight}
	>
		{text}
	</text>
{/each}

<style>
	text {
		fill: currentcolor;
		font-family: var(--sans);
	}

	.mono {
		font-family: var(--mono);
		/* Layouts count 0.6 em for each character, which hinting would round up. */
		text-rendering: geometricPrecision;
	}

	.ink {
		fill: var(--ink);
	}

	.quiet {
		fill: var(--ink-2);
	}

	.good {
		fill: var(--ok-ink);
	}

	.bad {
		fill: var(--bad-ink);
	}

	.inverse {
		fill: var(--on-solid);
	}

	.halo {
		stroke: var(--paper);
		stroke-width: 3.5;
		stroke-linejoin: round;
		paint-order: stroke;
	}

	rect {
		fill: var(--paper);
	}
</style>
