<!-- @component Draws lines of text that a layout has placed. -->
<script lang="ts">
	import type { Label } from '../layout/labels.ts';
	import { round } from '../motion.ts';

	let { labels }: { labels: readonly Label[] } = $props();
	/** The distance from the top of a label to its baseline, in em. */
	const ASCENT = 0.86;
</script>

{#each labels as { text, x, y, font, tone }, i (i)}
	<text
		class="{tone} {font.face}"
		x={round(x)}
		y={round(y + font.px * ASCENT)}
		font-size={font.px}
		font-weight={font.weight}>{text}</text
	>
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
</style>
