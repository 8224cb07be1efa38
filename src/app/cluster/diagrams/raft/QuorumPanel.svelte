<!-- @component Draws the quorum, on the left of the rows. The diagram's description says the same to screen readers. -->
<script lang="ts">
	import { hexagon } from '../../../ui/icons/hexagon.ts';
	import Labels from '../glyphs/Labels.svelte';
	import { translate } from '../motion.ts';
	import type { QuorumPanel } from './quorum-panel.ts';

	let { panel, isLed }: { panel: QuorumPanel; isLed: boolean } = $props();
</script>

<g class={['gauge', { led: isLed }]} aria-hidden="true">
	<rect x={panel.x} y={panel.y} width={panel.width} height={panel.height} rx="6" />
	<Labels labels={panel.labels} />
	{#each panel.managers as manager (manager.mark.machine)}
		<polygon
			class={{ reachable: manager.isReachable }}
			transform={translate(manager)}
			points={hexagon(7)}
			data-reachable={manager.isReachable}
		/>
		{#if manager.isStopped}<path transform={translate(manager)} d="M-3-3 3 3M3-3-3 3" />{/if}
	{/each}
</g>

<style>
	rect {
		fill: var(--sunk);
		stroke: var(--bad-ink);
	}

	.led rect {
		fill: color-mix(in srgb, var(--honey-soft) 45%, var(--panel));
		stroke: var(--honey-ink);
	}

	polygon,
	path {
		fill: none;
		stroke: var(--ink-3);
		stroke-width: 1.3;
	}

	.reachable {
		fill: var(--ink);
		stroke: none;
	}
</style>
