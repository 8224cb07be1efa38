<!--
	@component Draws the tasks of all services on their nodes. Chooses between columns, a grid for large clusters, and a
	thumbnail.
-->
<script lang="ts">
	import type { ReplicasViewModel } from '../../../../core/view/replicas/replicas.ts';
	import { CLUSTER_TEXTS } from '../../../../languages/narration/cluster-texts.ts';
	import type { DrawingProps } from '../diagram-props.ts';
	import Empty from '../frame/Empty.svelte';
	import { needsGrid } from './needs-grid.ts';
	import { GRID } from '../lazy.ts';
	import ReplicasColumns from './ReplicasColumns.svelte';
	import ReplicasSmall from './ReplicasSmall.svelte';

	interface Props extends DrawingProps<ReplicasViewModel> {
		/** True if the panel is a wide, short strip. */
		isLow?: boolean;
	}

	let { view, now, speed, playing, size, isLow = false, language, onfocus, onmenu }: Props = $props();
	let isLarge = $derived(needsGrid(view));
	let Grid = $derived(GRID.loaded?.default);
	/** True if the grid's code failed to load. The diagram then falls back to columns. */
	let isMissing = $state(false);
	$effect(() => {
		if (isLarge) GRID.request().catch(() => (isMissing = true));
	});
</script>

{#if view.columns.length === 0}
	<Empty {...CLUSTER_TEXTS[language].replicas.noServices} peek={size === 'peek'} />
{:else if isLarge && !isMissing}
	{#if Grid}<Grid {view} {now} {speed} {playing} {size} {language} {onfocus} {onmenu} />{/if}
{:else if size === 'peek' && !isLow}
	<ReplicasSmall {view} {language} {onfocus} />
{:else}
	<ReplicasColumns {view} {now} {speed} {playing} size={isLow ? 'focus' : size} {isLow} {language} {onfocus} {onmenu} />
{/if}
