<!-- @component A hexagonal icon that shows the progress of a step or a goal. -->
<script lang="ts">
	import { hexagon, hexagonSector } from './hexagon.ts';

	type State = 'todo' | 'here' | 'done' | 'assisted' | 'challenge' | 'goal' | 'reached';
	let { state, share = 0, size = 17 }: { state: State; share?: number; size?: number } = $props();
</script>

<svg width="{size / 16}rem" height="{size / 16}rem" viewBox="-9 -9 18 18" aria-hidden="true" class={state}>
	<polygon points={hexagon(7.6)} />
	{#if state === 'goal' && share > 0}
		<path class="sector" d={hexagonSector(7.6, share)} />
	{:else if state === 'done' || state === 'reached'}
		<path class="sign" d="M-3.2 .3-.9 2.7 3.4-2.4" />
	{:else if state === 'assisted'}
		<path class="stroke" d="M-3.4 3.6 3.4-3.6" />
	{/if}
</svg>

<style>
	polygon {
		fill: none;
		stroke: var(--line-2);
		stroke-width: 1.5;
		stroke-linejoin: round;
	}

	.here polygon {
		fill: var(--honey);
		stroke: var(--outline);
	}

	.done polygon {
		fill: var(--ink);
		stroke: var(--ink);
	}

	.assisted polygon {
		stroke: var(--ink);
	}

	.challenge polygon {
		stroke-dasharray: 2.4 2;
	}

	.reached polygon {
		fill: var(--ok);
		stroke: var(--ok-ink);
	}

	.sector {
		fill: var(--line-2);
	}

	.sign {
		fill: none;
		stroke: var(--panel);
		stroke-width: 2;
		stroke-linecap: round;
		stroke-linejoin: round;
	}

	.stroke {
		fill: none;
		stroke: var(--ink);
		stroke-width: 1.7;
		stroke-linecap: round;
	}
</style>
