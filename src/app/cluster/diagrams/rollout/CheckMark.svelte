<!--
	@component The icon for a health check's result: a check mark if it passed, a cross if it failed, or a dash if the
	failure was ignored.
-->
<script lang="ts">
	import type { BarLayout } from './lanes.ts';

	let { x, y, result, height }: BarLayout['checks'][number] & Pick<BarLayout, 'y' | 'height'> = $props();
	const SIGNS = { passed: 'M-3 0l2 2.4 4-4.8', failed: 'M-2.5-2.5l5 5m0-5l-5 5', ignored: 'M-2.8 0h5.6' };
</script>

<g class={result} transform="translate({x} {y}) scale({Math.min(1, (height + 1) / 14)})">
	<circle r="6.5" />
	<path d={SIGNS[result]} />
</g>

<style>
	circle {
		fill: var(--panel);
		stroke: var(--ink-2);
	}

	path {
		fill: none;
		stroke: var(--ink-3);
		stroke-width: 1.7;
		stroke-linecap: round;
	}

	.passed path {
		stroke: var(--ok-ink);
	}

	.failed path {
		stroke: var(--bad);
	}
</style>
