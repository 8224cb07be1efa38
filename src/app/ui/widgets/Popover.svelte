<!--
	@component A popover with its trigger button. It takes the focus when opened, the arrow keys move between its rows,
	and Esc closes it.
-->
<script lang="ts">
	import type { Snippet } from 'svelte';
	import type { Attachment } from 'svelte/attachments';
	import { isComposing } from '../dom/keyboard.ts';
	import type { Lazy } from '../loading/lazy.svelte.ts';

	interface Props {
		open: boolean;
		/** The popover's accessible name. */
		label: string;
		side?: 'below' | 'above';
		align?: 'start' | 'end';
		role?: 'menu' | 'dialog';
		/** A lazy module to load before opening, so that the popover has content to focus. */
		lazy?: Lazy<object>;
		/** If true, clicking a row closes the popover. */
		closesOnChoice?: boolean;
		/** Renders the trigger button. Receives the attachment that makes the button toggle the popover. */
		trigger: Snippet<[Attachment<HTMLElement>]>;
		children: Snippet;
	}

	let {
		open = $bindable(),
		label,
		side = 'below',
		align = 'start',
		role = 'menu',
		lazy,
		closesOnChoice = false,
		trigger,
		children
	}: Props = $props();
	let frame: HTMLElement;
	let body = $state<HTMLElement>();

	const focusables = (): HTMLElement[] =>
		[...(body?.querySelectorAll<HTMLElement>('a[href], button:not(:disabled), input:not(:disabled)') ?? [])].filter(
			(element) => element.getClientRects().length > 0
		);

	const EDGE = 8;
	/** Limits the popover's height and shifts it sideways, so that it stays inside the window. */
	function fit(popover: HTMLElement): void {
		const at = frame.getBoundingClientRect();
		const space = side === 'above' ? at.top : innerHeight - at.bottom;
		popover.style.maxHeight = `min(38rem, ${Math.round(space) - 6 - EDGE}px)`;
		const { left, right } = popover.getBoundingClientRect();
		const over = Math.max(0, EDGE - left) || Math.min(0, innerWidth - EDGE - right);
		popover.style.transform = over === 0 ? '' : `translateX(${over}px)`;
	}

	$effect(() => {
		if (!open || !body) return;
		fit(body);
		(body.querySelector<HTMLElement>('[data-first]') ?? focusables()[0] ?? body).focus({ preventScroll: true });
		const outside = (event: Event): void => {
			if (!frame.contains(event.target as Node)) open = false;
		};
		document.addEventListener('pointerdown', outside, true);
		document.addEventListener('focusin', outside, true);
		return () => {
			document.removeEventListener('pointerdown', outside, true);
			document.removeEventListener('focusin', outside, true);
		};
	});

	const opens: Attachment<HTMLElement> = (button) => {
		button.setAttribute('aria-expanded', String(open));
		button.setAttribute('aria-haspopup', role);
		button.onclick = toggle;
	};

	async function toggle(): Promise<void> {
		if (open || !lazy) open = !open;
		else if (await lazy.request().catch(() => undefined)) open = true;
	}

	function close(): void {
		open = false;
		frame.querySelector<HTMLElement>('[aria-haspopup]')?.focus();
	}

	/**
	 * Closes the popover after a click on a row. Returns the focus to the trigger, unless the row's handler has moved it
	 * elsewhere.
	 */
	function chosen(event: MouseEvent): void {
		if (!closesOnChoice || !(event.target as Element).closest('.row')) return;
		if (frame.contains(document.activeElement)) close();
		else open = false;
	}

	function key(event: KeyboardEvent): void {
		if (!open || isComposing(event)) return;
		if (event.key === 'Escape') {
			event.preventDefault();
			event.stopPropagation();
			close();
			return;
		}
		const target = event.target as HTMLElement;
		if (role !== 'menu' || target.role === 'radio' || target instanceof HTMLInputElement) return;
		const direction = event.key === 'ArrowDown' ? 1 : event.key === 'ArrowUp' ? -1 : 0;
		if (!direction) return;
		event.preventDefault();
		const all = focusables();
		all[(all.indexOf(target) + direction + all.length) % all.length]?.focus();
	}
</script>

<!-- svelte-ignore a11y_no_static_element_interactions -->
<span class="frame" bind:this={frame} onkeydown={key} onclick={chosen}>
	{@render trigger(opens)}
	{#if open}
		<div class="popover {side} {align}" bind:this={body} {role} aria-label={label} tabindex="-1">
			{@render children()}
		</div>
	{/if}
</span>

<style>
	.frame {
		position: relative;
		display: inline-flex;
		min-width: 0;
	}

	.popover {
		min-width: 12rem;
		max-width: min(26rem, calc(100vw - 1rem));
		padding: 0.375rem;
		overflow: auto;
	}

	.popover :global(hr) {
		margin: 0.375rem 0;
		border: 0;
		border-top: 1px solid var(--line);
	}

	.below {
		top: calc(100% + 6px);
	}

	.above {
		bottom: calc(100% + 6px);
	}

	.start {
		left: 0;
	}

	.end {
		right: 0;
	}
</style>
