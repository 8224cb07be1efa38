<!--
	@component Draws a lesson's steps as small cells. The cells share one SVG, because a class table has thousands of
	them.
-->
<script lang="ts">
	import type { StepState } from '../../../classroom/table/standing.ts';

	let { steps, label }: { steps: readonly StepState[]; label: string } = $props();

	const PITCH = 11;
	const CELL = 'm0-5.6 4.85 2.8v5.6l-4.85 2.8-4.85-2.8v-5.6z';
	const SIGNS = { assisted: 'm-2.4 2.6 4.8-5.2', skipped: 'm-1.2-2.2 2.4 2.2-2.4 2.2' } as const;

	const draw = (states: readonly StepState[], shape: string): string =>
		steps.map((state, i) => (states.includes(state) ? `M${6 + i * PITCH} 7${shape}` : '')).join('');
</script>

<svg
	width="{(steps.length * PITCH + 2) / 16}rem"
	height="0.875rem"
	viewBox="0 0 {steps.length * PITCH + 2} 14"
	role="img"
	aria-label={label}
>
	<path class="todo" d={draw(['todo', 'skipped'], CELL)} />
	<path class="seen" d={draw(['assisted'], CELL)} />
	<path class="done" d={draw(['done'], CELL)} />
	<path class="seen" d={draw(['assisted'], SIGNS.assisted)} />
	<path class="todo" d={draw(['skipped'], SIGNS.skipped)} />
</svg>

<style>
	path {
		fill: none;
		stroke-width: 1.2;
		stroke-linecap: round;
		stroke-linejoin: round;
	}

	.todo {
		stroke: var(--line-2);
	}

	.seen {
		stroke: var(--ink);
	}

	.done {
		fill: var(--ink);
		stroke: var(--ink);
	}
</style>
