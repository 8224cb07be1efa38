<!--
	@component A diagram as a list, for a strip in Compare. It shows as many items as fit, followed by a count of the
	remaining items.
-->
<script lang="ts" generics="Item">
	import type { Snippet } from 'svelte';
	import { availableSpace } from './size.svelte.ts';

	interface Props {
		items: readonly Item[];
		/** Height of one item, in px, if its text doesn't wrap. */
		itemHeight: number;
		label: string;
		item: Snippet<[Item]>;
	}

	let { items, itemHeight, label, item }: Props = $props();
	const LINE = 17;
	const space = availableSpace('peek', 244, 165);
	/** In a narrow panel, allow one extra line per item, because the text may wrap. */
	let pitch = $derived(itemHeight + (space.width < 240 ? LINE : 0));
	let shown = $derived(
		items.length * pitch <= space.height
			? items
			: items.slice(0, Math.max(1, Math.floor((space.height - LINE) / pitch)))
	);
</script>

<ul class="page-sized" aria-label={label} {@attach space.observe}>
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
