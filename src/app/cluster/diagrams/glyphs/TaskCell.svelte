<!--
	@component Draws a task as a small cell in the grid for large clusters, with its top left corner at the origin. The
	cell fills with its service's colour as the task starts. Because there may be thousands of cells, each uses a small,
	fixed set of SVG elements.
-->
<script lang="ts">
	import type { TaskMark } from '../../../../core/view/replicas/replicas.ts';
	import type { CellLayout } from '../replicas/node-grid.ts';
	import { cellShape } from './task-cell.ts';

	interface Props {
		task: TaskMark;
		layout: Omit<CellLayout, 'perRow'>;
		/** ID prefix of the diagram's SVG patterns (see Patterns.svelte). */
		patterns: string;
	}

	let { task, layout, patterns }: Props = $props();
	let cell = $derived(cellShape(task, layout));
</script>

<path
	class="body {cell.look}"
	class:empty={cell.isEmpty}
	class:small={layout.height <= 6}
	d={cell.body}
	style:fill={cell.background}
/>
<path class="part" d={cell.part} style:fill={cell.fill} />
<path class="part" d={cell.pattern && cell.part} style:fill="url(#{patterns}-{cell.pattern || 'dots'})" />
<path
	class="sign {cell.look}"
	d={cell.sign}
	transform={cell.signTransform}
	style:stroke={cell.look === 'old' ? cell.fill : ''}
/>
<text class={cell.look} x={layout.width - 4} y={layout.height / 2 + 4}>{cell.label}</text>

<style>
	.body {
		fill: var(--panel);
		stroke: var(--outline);
		stroke-width: 1.1;
	}

	.body.small {
		stroke-width: 0.6;
	}

	.body.coming.empty {
		stroke-dasharray: 2.4 1.8;
	}

	.body.ghost {
		fill: none;
		stroke: var(--ink-3);
		stroke-dasharray: 2.4 1.8;
	}

	.body.over {
		stroke: var(--line-2);
	}

	.body.failed {
		fill: var(--bad-soft);
		stroke: var(--bad-ink);
		stroke-width: 1.4;
	}

	.sign {
		fill: none;
		stroke: var(--ink-2);
		stroke-width: 1.7;
		stroke-linecap: round;
		stroke-linejoin: round;
	}

	.sign.old {
		stroke-width: 2.6;
		stroke-linejoin: miter;
	}

	.sign.failed {
		stroke: var(--bad-ink);
		stroke-width: 2;
	}

	text {
		fill: var(--ink);
		font: 500 11px/1 var(--mono);
		text-anchor: end;
	}

	text.over,
	text.ghost,
	text.coming {
		fill: var(--ink-2);
	}
</style>
