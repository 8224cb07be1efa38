<!-- @component The icon for a test result: passed, warning or error. -->
<script lang="ts">
	import { hexagon } from '../../ui/icons/hexagon.ts';

	let { mark, label }: { mark: 'passed' | 'warning' | 'error'; label: string } = $props();
	const SIGNS = {
		passed: 'M-3.2 .3-.9 2.7 3.4-2.4',
		warning: 'M0-3.6V.6M0 3.5v.1',
		error: 'M-2.6-2.6 2.6 2.6M2.6-2.6-2.6 2.6'
	};
</script>

<svg viewBox="-9 -9 18 18" role="img" aria-label={label} class={mark}>
	<title>{label}</title>
	<polygon points={hexagon(7.6)} />
	<path d={SIGNS[mark]} />
</svg>

<style>
	svg {
		width: 1.125rem;
		height: 1.125rem;
		margin-top: 0.0625rem;
		stroke-linecap: round;
		stroke-linejoin: round;
	}

	polygon {
		fill: var(--ink);
		stroke: var(--ink);
		stroke-width: 1.5;
	}

	path {
		fill: none;
		stroke: var(--panel);
		stroke-width: 1.9;
	}

	.error polygon {
		fill: var(--bad);
		stroke: var(--bad);
	}

	.warning polygon {
		fill: none;
		stroke: var(--bad);
	}

	.warning path {
		stroke: var(--bad-ink);
	}
</style>
