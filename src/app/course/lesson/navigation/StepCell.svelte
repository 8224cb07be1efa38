<!-- @component The hexagon that shows a step's state. Skipped steps have a double arrow. -->
<script lang="ts">
	import type { CellView } from '../../../catalog/overview.ts';
	import ProgressCell from '../../../ui/icons/ProgressCell.svelte';
	import { hexagon } from '../../../ui/icons/hexagon.ts';

	let { state, size = 17 }: { state: CellView['state']; size?: number } = $props();
</script>

{#if state === 'skipped'}
	<svg width="{size / 16}rem" height="{size / 16}rem" viewBox="-9 -9 18 18" aria-hidden="true">
		<polygon points={hexagon(7.6)} />
		<path d="M-3.6-3-.6 0-3.6 3M.6-3 3.6 0 .6 3" />
	</svg>
{:else}
	<ProgressCell {state} {size} />
{/if}

<style>
	polygon,
	path {
		fill: none;
		stroke: var(--ink-3);
		stroke-width: 1.5;
		stroke-linecap: round;
		stroke-linejoin: round;
	}
</style>
