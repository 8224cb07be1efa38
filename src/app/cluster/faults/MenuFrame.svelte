<!--
	@component The container of the diagrams' context menus: a popover beside the element, or a bottom sheet on touch
	screens. Arrow keys move between items. Esc, Tab or a click outside closes the menu.
-->
<script lang="ts">
	import type { Snippet } from 'svelte';
	import { useSettings } from '../../settings/settings.svelte.ts';

	interface Props {
		mark: Element;
		label: string;
		/** Identifies the current submenu. When it changes, the first item is focused again. */
		page?: unknown;
		/** Handles a key press before the default handling, and returns true if it consumed the key. */
		onkey?: (event: KeyboardEvent) => boolean;
		/** Called to close the menu. If `restoreFocus` is true, the focus returns to the element that opened it. */
		onclose: (restoreFocus: boolean) => void;
		children: Snippet;
		foot?: Snippet;
	}

	const EDGE = 8;
	/** The room for the icon and the name at the start of a row, in pixels. */
	const ROW_HEAD = 140;

	let { mark, label, page, onkey, onclose, children, foot }: Props = $props();
	const settings = useSettings();
	let menu: HTMLElement;
	/** On touch screens, show the menu as a bottom sheet, within reach of the thumb. */
	let isSheet = $derived(settings.touch);
	// Read the anchor's position only once, because the element may move or disappear while the menu is open.
	// svelte-ignore state_referenced_locally
	const from = edgesOf(mark);
	let width = $state(0);
	let height = $state(0);
	// svelte-ignore state_referenced_locally
	const paneLeft = mark.closest('#diagram')?.getBoundingClientRect().left ?? 0;
	let left = $derived.by(() => {
		const last = innerWidth - width - EDGE;
		// A row is wider than the menu, which then opens beside the row's name.
		if (from.right - from.left > width) return Math.min(last, from.left + ROW_HEAD * settings.scale);
		return from.right + EDGE < last ? from.right + EDGE : Math.min(last, Math.max(paneLeft, from.left - width - EDGE));
	});

	/**
	 * Returns the edges that the menu is positioned against. A link's menu opens at the link's midpoint. A failed
	 * request's menu opens below the request timeline, so that it doesn't cover it.
	 */
	function edgesOf(element: Element): { left: number; right: number; top: number } {
		const { left, right, top, bottom } = element.getBoundingClientRect();
		if (element.matches('[data-menu=visit]')) return { left: right + EDGE, right: left - EDGE, top: bottom + 4 };
		const middle = (left + right) / 2;
		return element.hasAttribute('data-link') ? { left: middle, right: middle, top } : { left, right, top };
	}

	$effect(() => {
		void page;
		const rows = [...menu.querySelectorAll<HTMLElement>('[role=menuitem]:not(.back)')];
		(rows.find((row) => row.ariaDisabled !== 'true') ?? rows[0] ?? menu).focus({ preventScroll: true });
	});

	function outside(event: Event): void {
		if (!menu.contains(event.target as Node)) onclose(false);
	}

	function key(event: KeyboardEvent): void {
		event.stopPropagation();
		const way = event.key === 'ArrowDown' ? 1 : event.key === 'ArrowUp' ? -1 : 0;
		if (way) {
			const rows = [...menu.querySelectorAll<HTMLElement>('[role=menuitem]')];
			rows[(rows.indexOf(document.activeElement as HTMLElement) + way + rows.length) % rows.length]?.focus();
		} else if (!onkey?.(event)) {
			if (event.key !== 'Tab' && event.key !== 'Escape') return;
			onclose(true);
		}
		event.preventDefault();
	}
</script>

<svelte:document onpointerdowncapture={outside} />

{#if isSheet}<div class="scrim" aria-hidden="true"></div>{/if}
<div
	class={['menu popover', { sheet: isSheet }]}
	bind:this={menu}
	bind:offsetWidth={width}
	bind:offsetHeight={height}
	role="menu"
	tabindex="-1"
	aria-label={label}
	style:left={isSheet ? undefined : `${Math.max(EDGE, left)}px`}
	style:top={isSheet ? undefined : `${Math.max(EDGE, Math.min(innerHeight - height - EDGE, from.top))}px`}
	onkeydown={key}
>
	{@render children()}
	{#if foot}<p class="foot">{@render foot()}</p>{/if}
</div>

<style>
	.menu {
		position: fixed;
		z-index: 40;
		width: min(20rem, 100vw - 1rem);
		max-height: calc(100dvh - 1rem);
		padding: 0.375rem;
		overflow-y: auto;
		outline: none;
	}

	.menu :global(.head) {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0 0.5rem;
		padding: 0.375rem 0.625rem 0.5rem;
		font-family: var(--mono);
		overflow-wrap: anywhere;
	}

	.menu :global(.head strong) {
		font-weight: 600;
	}

	.menu :global(.head span) {
		margin-left: auto;
		color: var(--ink-2);
		font: 500 0.75rem/1.5 var(--sans);
	}

	.menu :global(.group) {
		margin-top: 0.375rem;
		padding: 0.5rem 0.625rem 0.25rem;
		border-top: 1px solid var(--line);
		color: var(--ink-2);
		font-size: 0.71875rem;
	}

	.menu :global(.end) {
		display: flex;
		align-items: center;
		gap: 0.25rem;
		margin-left: auto;
	}

	.menu :global(.row:is(:hover, :focus-visible) .key) {
		border-color: var(--on-solid);
		background: transparent;
		color: var(--on-solid);
	}

	.foot {
		display: flex;
		align-items: center;
		gap: 0.5rem;
		min-height: 2.25rem;
		margin: 0.375rem -0.375rem -0.375rem;
		padding: 0.375rem 1rem;
		border-top: 1px solid var(--line);
		color: var(--ink-2);
		font-size: 0.78125rem;
		overflow-wrap: anywhere;
	}

	.foot :global(.dollar) {
		color: var(--ok-ink);
		font-family: var(--mono);
	}

	.scrim {
		position: fixed;
		z-index: 39;
		inset: 0;
		background: rgb(9 13 15 / 0.4);
	}

	.sheet {
		inset: auto 0 0;
		width: auto;
		max-width: 32rem;
		margin: 0 auto;
		padding-bottom: calc(0.375rem + env(safe-area-inset-bottom));
		border-bottom: 0;
		border-radius: 8px 8px 0 0;
	}

	.sheet :global(.row) {
		min-height: 2.75rem;
		font-size: 0.875rem;
	}

	/* Hide keyboard shortcuts on touch screens. */
	@media (pointer: coarse) {
		.sheet :global(.key) {
			display: none;
		}
	}
</style>
