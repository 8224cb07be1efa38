<!--
	@component A hexagon with a stage's number, or a tick once the stage is complete. Optional stages have a dashed
	outline.
-->
<script lang="ts">
	import { hexagon } from '../../ui/icons/hexagon.ts';
	import type { StageView } from './stages.ts';

	let { stage, isHere }: { stage: StageView; isHere: boolean } = $props();
	let isDone = $derived(stage.isFinished);
</script>

<svg viewBox="-16 -16 32 32" aria-hidden="true" class={{ here: isHere, done: isDone }}>
	<polygon points={hexagon(14.5)} stroke-dasharray={stage.optional && !isDone ? '4 3.25' : undefined} />
	{#if isDone}<path d="M-5.5 .5-1.5 4.5 6-4" />{:else if !stage.optional}<text y="5">{stage.number}</text>{/if}
</svg>

<style>
	svg {
		flex: none;
		width: 2rem;
		height: 2rem;
	}

	polygon {
		fill: var(--panel);
		stroke: var(--line-2);
		stroke-width: 1.5;
		stroke-linejoin: round;
	}

	text {
		fill: var(--ink);
		font: 650 14px var(--sans);
		text-anchor: middle;
	}

	path {
		fill: none;
		stroke: var(--panel);
		stroke-width: 2.4;
		stroke-linecap: round;
		stroke-linejoin: round;
	}

	.here polygon {
		fill: var(--honey);
		stroke: var(--outline);
	}

	.here text {
		fill: var(--on-honey);
	}

	.done polygon {
		fill: var(--ink);
		stroke: var(--ink);
	}
</style>
