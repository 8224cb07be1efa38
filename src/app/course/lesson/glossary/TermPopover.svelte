<!--
	@component A popover with a glossary term's definition and translation, and a button for the full glossary. Escape
	returns focus to the term.
-->
<script lang="ts">
	import type { Term } from '../../../../core/lesson/lesson-types.ts';
	import { useSettings } from '../../../settings/settings.svelte.ts';

	interface Props {
		term: Term;
		/** The element of the term in the lesson's text. */
		anchor: HTMLElement;
		onall: () => void;
		onclose: () => void;
	}

	let { term, anchor, onall, onclose }: Props = $props();
	const settings = useSettings();
	let t = $derived(settings.t.term);
	let body: HTMLElement;
	let height = $state(120);
	const WIDTH = 280 * settings.scale;

	/**
	 * The popover's position, clamped to the window. It opens below the term if there is space, and above it otherwise.
	 */
	let place = $derived.by(() => {
		const box = anchor.getClientRects()[0] ?? anchor.getBoundingClientRect();
		const below = box.bottom + 6 + height < innerHeight - 8;
		return {
			left: Math.max(8, Math.min(innerWidth - WIDTH - 8, box.left - 12)),
			top: below ? box.bottom + 6 : Math.max(8, box.top - height - 6)
		};
	});

	$effect(() => {
		// Capture the anchor, because props are no longer readable when the cleanup runs.
		const word = anchor;
		word.setAttribute('aria-expanded', 'true');
		body.focus({ preventScroll: true });
		const outside = (event: Event): void => {
			if (!body.contains(event.target as Node)) onclose();
		};
		document.addEventListener('pointerdown', outside, true);
		document.addEventListener('focusin', outside, true);
		addEventListener('resize', onclose);
		return () => {
			word.removeAttribute('aria-expanded');
			document.removeEventListener('pointerdown', outside, true);
			document.removeEventListener('focusin', outside, true);
			removeEventListener('resize', onclose);
		};
	});

	function key(event: KeyboardEvent): void {
		if (event.key !== 'Escape') return;
		event.stopPropagation();
		anchor.focus();
		onclose();
	}
</script>

<div
	class="popover"
	role="dialog"
	tabindex="-1"
	aria-label={term.name}
	bind:this={body}
	bind:clientHeight={height}
	style:left="{place.left}px"
	style:top="{place.top}px"
	onkeydown={key}
>
	<strong>{term.name}</strong>
	<p>{term.text}</p>
	<p class="foot">
		<span>{t.other(term.other)}</span>
		<button class="jump" onclick={onall}>{t.all}</button>
	</p>
</div>

<style>
	.popover {
		position: fixed;
		z-index: 40;
		display: grid;
		gap: 0.25rem;
		width: 17.5rem;
		padding: 0.75rem 0.875rem;
		font-size: 0.84375rem;
	}

	strong {
		font-weight: 600;
	}

	p {
		color: var(--ink-2);
		line-height: 1.5;
	}

	.foot {
		display: flex;
		justify-content: space-between;
		gap: 1rem;
		padding-top: 0.25rem;
		font-size: 0.78125rem;
	}

	.jump {
		min-height: 1.5rem;
		white-space: nowrap;
	}
</style>
