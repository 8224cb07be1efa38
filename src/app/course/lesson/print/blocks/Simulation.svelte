<!--
	@component The print version of an interactive figure. Without a prerendered image it shows only the caption, because
	printing can't wait for a simulation.
-->
<script lang="ts">
	import Coded from '../../../../ui/widgets/Coded.svelte';
	import type { FigureBlock } from '../../../figure/still.ts';
	import { SIMULATION } from '../../lazy.ts';

	let { block }: { block: FigureBlock } = $props();
	let Simulation = $derived(block.still && SIMULATION.current?.Simulation);
</script>

{#if Simulation}<Simulation {block} />{:else}<p><Coded text={block.figure.caption} /></p>{/if}
