<!-- @component The bottom bar on small screens. Shows Undo and "Skip the wait", or the full time bar when expanded. -->
<script lang="ts">
	import { useApp } from '../../../state/app-state.svelte.ts';
	import type { LayoutProps } from './layout-props.ts';

	let { session, views }: Omit<LayoutProps, 'lesson'> = $props();
	const { workspace } = useApp();
	let bar: HTMLElement | null;

	/** Opening or closing the bar removes the clicked button, so this moves the focus to its replacement. */
	async function passFocus(event: MouseEvent): Promise<void> {
		if (!(event.target as Element).closest('.opens, .close')) return;
		await new Promise(requestAnimationFrame);
		bar?.querySelector<HTMLElement>('.opens, .close')?.focus();
	}
</script>

<!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions (the clicks come from the buttons inside) -->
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

	/* Hide the bar while the on-screen keyboard is open, to leave space for the terminal. */
	:global([data-keyboard]) .small-time-bar {
		display: none;
	}
</style>
