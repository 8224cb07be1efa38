<!-- @component The contents of the Share menu, which are loaded when it first opens. -->
<script lang="ts">
	import { untrack } from 'svelte';
	import { useApp } from '../../state/app-state.svelte.ts';
	import type { RowProps } from './row-props.ts';
	import { SHARE_ROWS } from './share-rows.ts';
	import { SharedCopy } from './shared-copy.svelte.ts';

	let { session, close }: Omit<RowProps, 'shared'> = $props();
	const app = useApp();
	const shared = untrack(() => new SharedCopy(session));
</script>

<div class="share">
	{#each SHARE_ROWS as { isOffered, Row } (Row)}
		{#if isOffered?.(app) ?? true}<section><Row {session} {shared} {close} /></section>{/if}
	{/each}
</div>

<style>
	.share {
		display: grid;
		width: min(20rem, calc(100vw - 2rem));
	}

	section + section {
		margin-top: 0.375rem;
		padding-top: 0.375rem;
		border-top: 1px solid var(--line);
	}
</style>
