<!--
	@component The background of a node, with its focus ring and change highlight. Must be a direct child of the element
	that has `data-mark` and the action `outlineChange`.
-->
<script lang="ts">
	import type { NodeStyle } from './node-style.ts';

	interface Props {
		x?: number;
		y?: number;
		width: number;
		height: number;
		rx?: number;
		look: NodeStyle;
	}

	let { x = 0, y = 0, width, height, rx = 6, look }: Props = $props();
</script>

<rect class="sheet {look}" {x} {y} {width} {height} {rx} />
<rect class="change" x={x - 2} y={y - 2} width={width + 4} height={height + 4} rx={rx + 2} />
<rect class="ring" x={x - 2.5} y={y - 2.5} width={width + 5} height={height + 5} rx={rx + 2.5} />

<style>
	.sheet {
		fill: var(--panel);
		stroke: var(--line-2);
	}

	.apart {
		fill: var(--paper);
		stroke-dasharray: 4 4;
	}

	.off {
		fill: color-mix(in srgb, var(--ink-3) 16%, var(--sunk));
		stroke: var(--ink-3);
	}

	.stopped {
		fill: var(--paper);
		stroke: var(--ink-3);
	}

	.failed {
		fill: var(--bad-soft);
		stroke: var(--bad-ink);
	}

	:global([data-mark]:hover) > .sheet {
		stroke: var(--ink);
	}

	.change,
	.ring {
		display: none;
		fill: none;
		stroke: var(--ink);
		stroke-width: 1.4;
	}

	.ring {
		stroke: var(--focus);
		stroke-width: 2;
	}

	:global([data-changed]) > .change,
	:global(:focus-visible) > .ring {
		display: inline;
	}
</style>
