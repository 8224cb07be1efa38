<!-- @component A small diagram that's a list: as many whole items as fit into its place, and the number of the others. -->
<script lang="ts" generics="Item">
	import type { Snippet } from 'svelte';
	import { sizeOfWhole } from './size.svelte.ts';

	interface Props {
		items: readonly Item[];
		/** In a place that's wide enough for each item's lines. */
		itemHeight: number;
		label: string;
		item: Snippet<[Item]>;
	}

	let { items, itemHeight, label, item }: Props = $props();
	const LINE = 17;
	const room = sizeOfWhole('peek', 244, 165);
	/** In a narrow place, an item may need another line. */
	let pitch = $derived(itemHeight + (room.width < 240 ? LINE : 0));
	let shown = $derived(
		items.length * pitch <= room.height ? items : items.slice(0, Math.max(1, Math.floor((room.height - LINE) / pitch)))
	);
</script>

<ul class="page-sized" aria-label={label} use:room.observe>
	{#each shown as one, i (i)}<li>{@render item(one)}</li>{/each}
	{#if shown.length < items.length}<li>+{items.length - shown.length}</li>{/if}
</ul>

<style>
	ul {
		padding: 0 0.75rem;
		font-size: 0.75rem;
		line-height: 1rem;
	}

	li {
		display: flex;
		flex-wrap: wrap;
		justify-content: space-between;
		gap: 0 0.5rem;
		margin-bottom: 0.375rem;
		overflow-wrap: anywhere;
	}
</style>
