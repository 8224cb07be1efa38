<!--
	@component The tabs for choosing a diagram. The arrow keys cycle through them. A tab has a dot if something has
	happened behind it.
-->
<script lang="ts">
	import type { DiagramName } from '../../../core/lesson/lesson-types.ts';
	import { useApp } from '../../state/app-state.svelte.ts';

	let { names }: { names: readonly DiagramName[] } = $props();
	const { settings, workspace } = useApp();

	let list: HTMLElement;
	// Scroll the selected tab into view on small phones. Wait for an animation frame, to avoid forcing a layout.
	$effect(() => {
		const tab = list.querySelector<HTMLElement>(`[data-name=${workspace.focus}]`);
		const frame = requestAnimationFrame(() => {
			if (tab) list.scrollLeft = tab.offsetLeft + tab.offsetWidth - list.offsetWidth;
		});
		return () => cancelAnimationFrame(frame);
	});

	$effect(() => workspace.diagram.markSeen(workspace.focus));

	function arrows(event: KeyboardEvent): void {
		const way = event.key === 'ArrowRight' ? 1 : event.key === 'ArrowLeft' ? -1 : 0;
		if (!way || names.length === 0) return;
		event.preventDefault();
		workspace.choose(names[(names.indexOf(workspace.focus) + way + names.length) % names.length]!);
		(event.currentTarget as HTMLElement).querySelector<HTMLElement>(`[data-name=${workspace.focus}]`)?.focus();
	}
</script>

<div bind:this={list} class="tabs" role="tablist" tabindex="-1" aria-label={settings.t.pane.diagram} onkeydown={arrows}>
	{#each names as name (name)}
		{const text = $derived(settings.t.diagramNames[name][settings.touch ? 1 : 0])}
		{const hasNews = $derived(workspace.diagram.unseen.includes(name))}
		<button
			role="tab"
			data-name={name}
			aria-selected={name === workspace.focus}
			aria-label={hasNews ? settings.t.diagram.withNews(text) : undefined}
			title={hasNews ? settings.t.diagram.withNews(text) : undefined}
			tabindex={name === workspace.focus ? 0 : -1}
			onclick={() => workspace.choose(name)}
		>
			{text}{#if hasNews}<span class="dot"></span>{/if}
		</button>
	{/each}
</div>

<style>
	.tabs {
		position: relative;
		display: flex;
		min-width: 0;
		overflow-x: auto;
		scrollbar-width: none;
	}

	.tabs button {
		position: relative;
		display: inline-flex;
		align-items: center;
		justify-content: center;
		flex: none;
		min-width: var(--hit);
		padding: 0 0.875rem;
		color: var(--ink-2);
	}

	.tabs button:hover {
		color: var(--ink);
		background: var(--hover);
	}

	.tabs [aria-selected='true'] {
		color: var(--ink);
		font-weight: 600;
	}

	.tabs [aria-selected='true']::after {
		content: '';
		position: absolute;
		inset: auto 0 0;
		height: 4px;
		border: 0.75px solid var(--outline);
		background: var(--honey);
	}

	.tabs button:focus-visible {
		outline-offset: -3px;
	}

	/* The dot sits in the tab's padding, so that it doesn't shift the tabs. Its border survives forced colours. */
	.dot {
		position: absolute;
		top: calc(50% - 0.625rem);
		right: 0.3125rem;
		border: 0.21875rem solid var(--d1);
		border-radius: 50%;
	}

	@container (max-width: 26rem) {
		.tabs button {
			padding: 0 0.4375rem;
		}

		.dot {
			right: 0;
		}
	}
</style>
