<!-- @component Draws the wires between the managers' panel and the machines. The rows' labels say the same in words. -->
<script lang="ts">
	import { fromAction } from 'svelte/attachments';
	import { draw, translate } from '../motion.ts';
	import type { Wire } from './wires.ts';

	let { wires, moves }: { wires: readonly Wire[]; moves: boolean } = $props();
	/** Wires overlap near the panel, so those that carry something go on top. */
	const LAYERS: Readonly<Record<Wire['look'], number>> = { broken: 0, silent: 1, up: 2, lost: 3, busy: 4 };
	let sorted = $derived(wires.toSorted((a, b) => LAYERS[a.look] - LAYERS[b.look]));
</script>

<g aria-hidden="true">
	{#each sorted as { key, d, look, isDim, cross, tip } (key)}
		<g class={[look, { dim: isDim }]} data-wire={key} data-look={look}>
			{#if look === 'up'}<path
					class="wire"
					{d}
					pathLength="1"
					{@attach fromAction(draw, () => ({ moves }))}
				/>{:else}<path class="wire" {d} />{/if}
			{#if cross}
				<g transform={translate(cross)}><circle r="6" /><path class="cross" d="M-4-4l8 8m0-8-8 8" /></g>
			{/if}
			{#if tip}<path class="tip" transform="{translate(tip)} scale({tip.way} 1)" d="M0 0l-9-5.5v11z" />{/if}
		</g>
	{/each}
</g>

<style>
	.wire,
	.cross {
		fill: none;
		stroke: var(--line-2);
		stroke-width: 1.5;
	}

	.dim {
		opacity: 0.45;
	}

	.silent .wire,
	.broken .wire,
	.lost .wire {
		stroke-dasharray: 4 4;
	}

	.busy .wire {
		stroke: var(--honey);
		stroke-width: 3;
	}

	.lost .wire,
	.cross {
		stroke: var(--bad-ink);
		stroke-width: 2.4;
	}

	.cross {
		stroke-linecap: round;
	}

	circle {
		fill: var(--paper);
	}

	.tip {
		fill: var(--honey);
		stroke: var(--outline);
		stroke-linejoin: round;
	}
</style>
