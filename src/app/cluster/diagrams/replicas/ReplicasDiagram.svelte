<!-- @component The replicas of all services on their nodes: in columns, or in a grid if there are too many. Takes a `ReplicasViewModel`. -->
<script lang="ts">
	import type { ReplicasViewModel } from '../../../../core/view/replicas.ts';
	import { WORDS } from '../../../../core/view/words/words.ts';
	import type { DrawnProps } from '../diagram-props.ts';
	import Empty from '../frame/Empty.svelte';
	import { needsGrid } from './needs-grid.ts';
	import { GRID } from '../parts.ts';
	import ReplicasColumns from './ReplicasColumns.svelte';
	import ReplicasSmall from './ReplicasSmall.svelte';

	interface Props extends DrawnProps<ReplicasViewModel> {
		/** The place is wide, but lower than this diagram usually is. */
		isLow?: boolean;
	}

	let { view, now, speed, playing, size, isLow = false, language, onfocus, onmenu }: Props = $props();
	let isLarge = $derived(needsGrid(view));
	let Grid = $derived(GRID.loaded?.default);
	/** Without a connection, columns are better than nothing. */
	let isMissing = $state(false);
	$effect(() => {
		if (isLarge) GRID.request().catch(() => (isMissing = true));
	});
</script>

{#if view.columns.length === 0}
	<Empty {...WORDS[language].replicas.noServices} peek={size === 'peek'} />
{:else if isLarge && !isMissing}
	{#if Grid}<Grid {view} {now} {speed} {playing} {size} {language} {onfocus} {onmenu} />{/if}
{:else if size === 'peek' && !isLow}
	<ReplicasSmall {view} {language} {onfocus} />
{:else}
	<ReplicasColumns {view} {now} {speed} {playing} size={isLow ? 'focus' : size} {isLow} {language} {onfocus} {onmenu} />
{/if}
