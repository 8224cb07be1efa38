<!-- @component Draws one phase of a task's lifecycle. Phases differ in pattern or outline as well as in colour. -->
<script lang="ts">
	import type { Phase } from '../../../../core/view/rollout/rollout.ts';
	import type { Span } from './lanes.ts';

	interface Props {
		phase: Phase;
		isSolid: boolean;
		span: Span;
		y: number;
		height: number;
		/** ID prefix of the diagram's SVG patterns. */
		patterns: string;
	}

	let { phase, isSolid, span, y, height, patterns }: Props = $props();
</script>

<rect
	class={[phase, { solid: isSolid, thin: height < 8 }]}
	x={span[0]}
	y={y - height / 2}
	width={span[1] - span[0]}
	{height}
	rx={height < 8 ? 0 : 2.5}
	fill={['pulling', 'starting', 'stopping'].includes(phase) ? `url(#${patterns}-${phase})` : 'none'}
/>

<style>
	rect {
		stroke: var(--ink-2);
	}

	.thin {
		stroke-width: 0.3;
	}

	.waiting {
		stroke: var(--line-2);
		stroke-dasharray: 3 3;
	}

	.listening,
	.running {
		fill: color-mix(in srgb, var(--service) 28%, var(--panel));
		stroke: var(--service);
	}

	.solid:is(.listening, .running) {
		fill: var(--service);
	}
</style>
