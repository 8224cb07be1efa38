<!-- @component The bar at the foot of a small screen: Undo and "Skip the wait", or the whole time bar in their place. -->
<script lang="ts">
	import { useApp } from '../../state/app-state.svelte.ts';
	import type { Panes } from './panes.ts';

	let { session, views }: Omit<Panes, 'lesson'> = $props();
	const { workspace } = useApp();
	let bar: HTMLElement | null;

	/** The button that was pressed is gone, so the one that has taken its place gets the focus. */
	async function passFocus(event: MouseEvent): Promise<void> {
		if (!(event.target as Element).closest('.opens, .close')) return;
		await new Promise(requestAnimationFrame);
		bar?.querySelector<HTMLElement>('.opens, .close')?.focus();
	}
</script>

<div class="small-time-bar" bind:this={bar} onclickcapture={passFocus}>
	{#if views && workspace.isOpen('timeline')}
		<views.Controls {session} compact onclose={() => workspace.setOpen('timeline', false)} />
	{:else}
		<div class="closed">
			{#if views}<views.TimeTools {session} />{/if}
		</div>
	{/if}
</div>

<style>
	.small-time-bar {
		flex: none;
		border-top: 1px solid var(--line);
		background: var(--panel);
		container-type: inline-size;
	}

	.closed {
		display: grid;
		height: 2.875rem;
		padding: 0 0.25rem;
	}

	/* Above an on-screen keyboard there's only room for the terminal. */
	:global([data-keyboard]) .small-time-bar {
		display: none;
	}
</style>
