<!--
	@component The scroll container for a step's text. It restores the scroll position, and indicates when there is more
	content below.
-->
<script lang="ts">
	import { tick, type Snippet } from 'svelte';
	import Icon from '../../ui/icons/Icon.svelte';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import { useNarrow } from './narrow.ts';
	import {
		bringIntoView,
		clippedQuestion,
		isBelow,
		keepInView,
		stopKeepingInView,
		nextAction,
		scrollBy
	} from './scrolling.ts';

	interface Props {
		session: Session;
		/** A unique key for the current lesson and step. */
		here: string;
		/** False while the message below the goals gives other advice. */
		namesNext: boolean;
		/** True while a notice below the goals takes room, which mustn't hide the end of the text if that was in view. */
		keepsEnd: boolean;
		onclick: (event: MouseEvent) => void;
		children: Snippet;
	}

	let { session, here, namesNext, keepsEnd, onclick, children }: Props = $props();
	const settings = useSettings();
	const narrow = useNarrow();
	let scroller: HTMLElement;

	/**
	 * Key of the last displayed step. A different step scrolls to the top, while the first render restores the saved
	 * position.
	 */
	let shown = '';
	let isComplete = $derived(session.phase === 'live' || session.preview?.step !== undefined);
	$effect(() => {
		const key = here;
		if (shown !== '' && shown !== key) {
			restoring = undefined;
			session.notes.scroll = 0;
			scroller.removeAttribute('data-held');
			// Scroll in the next frame, to avoid forcing an extra layout now.
			requestAnimationFrame(() => scroller?.scrollTo(0, 0));
		} else if (isComplete && shown === '' && session.notes.scroll > 0) {
			void tick().then(() => restoreScroll(session.notes.scroll, RESTORING_MS / RESTORE_EVERY_MS));
		}
		if (isComplete) shown = key;
	});
	/** How long to keep trying to restore the scroll position. The content grows as goals, answers and fonts load. */
	const RESTORING_MS = 5000;
	const RESTORE_EVERY_MS = 100;
	/** The scroll offset reached so far while restoring, or undefined when not restoring. */
	let restoring: number | undefined;
	function restoreScroll(wanted: number, tries: number): void {
		if (!scroller) return;
		scroller.scrollTop = wanted;
		restoring = scroller.scrollTop < wanted - 1 && tries > 0 ? scroller.scrollTop : undefined;
		if (restoring !== undefined)
			setTimeout(() => restoring !== undefined && restoreScroll(wanted, tries - 1), RESTORE_EVERY_MS);
	}
	function scrolled(): void {
		// A final scroll event can fire after the component is unmounted.
		if (!scroller) return;
		updateIndicator();
		if (shown === '' || !isComplete) return;
		if (restoring !== undefined && Math.abs(scroller.scrollTop - restoring) < 1) return;
		// The learner scrolled manually, so stop restoring the saved position.
		restoring = undefined;
		session.notes.scroll = scroller.scrollTop;
	}

	/** Height of the empty space below the text, in pixels. */
	const PADDING = 40;
	/** Maximum height of the explanation under a goal, in pixels. */
	const MAX_REASON_HEIGHT = 100;
	let below = $state<'text' | 'answers' | 'question' | 'next' | undefined>();
	let nextName = $state('');
	let label = $derived(below === 'next' && !namesNext ? 'text' : below);
	function updateIndicator(): void {
		if (!scroller) return;
		const next = nextAction(scroller);
		nextName = next?.dataset['next'] ?? '';
		if (scroller.scrollHeight - scroller.scrollTop - scroller.clientHeight <= PADDING) below = undefined;
		else if (next && isBelow(next, scroller))
			below = next.matches('[data-question]') ? 'question' : nextName ? 'next' : 'text';
		else below = clippedQuestion(scroller) ? 'answers' : 'text';
	}
	let hasPressed = false;
	function pressed(event: MouseEvent): void {
		hasPressed = !narrow;
		// A command's result appears in the text, so nothing may scroll it away.
		const isCommand = event.composedPath().some((one) => one instanceof Element && one.matches('.command'));
		scroller.toggleAttribute('data-held', narrow !== undefined && isCommand);
		onclick(event);
	}
	function watchSize(content: HTMLElement): () => void {
		let height = 0;
		const observer = new ResizeObserver(() => {
			if (!scroller) return;
			// If a goal's explanation shrinks the scroll area, scroll by the same amount to keep the clicked command visible.
			const lost = height - scroller.clientHeight;
			const keepsCommand = hasPressed && lost < MAX_REASON_HEIGHT && scroller.scrollTop > 0;
			if (lost > 0 && !below && (keepsCommand || (keepsEnd && !narrow))) scroller.scrollTop += lost;
			if (lost > 0) keepInView();
			height = scroller.clientHeight;
			updateIndicator();
		});
		observer.observe(content);
		observer.observe(content.parentElement!);
		const marks = new MutationObserver(() => requestAnimationFrame(updateIndicator));
		marks.observe(content, { subtree: true, attributeFilter: ['data-next'] });
		for (const type of ['pointerdown', 'wheel', 'focusin'])
			content.closest('.scroller')!.addEventListener(type, stopKeepingInView, { passive: true });
		return () => {
			observer.disconnect();
			marks.disconnect();
		};
	}
	function showMore(): void {
		const question = clippedQuestion(scroller);
		const fits = question && question.clientHeight < scroller.clientHeight;
		if (fits) bringIntoView(question);
		else scrollBy(scroller, scroller.clientHeight * 0.7);
	}
</script>

<div class={['scroller', { narrow, behind: narrow && narrow.front !== 'lesson' }]}>
	<!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
	<div class="scroll" bind:this={scroller} onclick={pressed} onscroll={scrolled}>
		<div {@attach watchSize}>{@render children()}</div>
	</div>
	<!-- The "more below" indicator is purely visual. Keyboard and screen reader users reach all of the text anyway. -->
	{#if label}
		<div class="edge" aria-hidden="true">
			<div role="presentation" class="more-below" data-below={label} onclick={showMore}>
				{settings.t.step.below[label]}{#if label === 'next'}<code>{nextName}</code>{/if}<Icon
					name="chevron-down"
					size={14}
				/>
			</div>
		</div>
	{/if}
</div>

<style>
	.scroller {
		position: relative;
		display: flex;
		flex: 1;
		flex-direction: column;
		min-height: 0;
	}

	.scroll {
		/* Contain absolutely positioned screen reader text, which would otherwise stretch the page. */
		position: relative;
		flex: 1;
		min-height: 0;
		padding: 1.25rem 1.625rem 1.5rem;
		overflow-y: auto;
		overflow-wrap: break-word;
		scroll-padding-bottom: 2.25rem;
	}

	/* The indicator spans the full width, so that it doesn't cover just part of a line. */
	.edge {
		position: absolute;
		inset: auto 0 0;
		display: flex;
		gap: 1rem;
		height: 1.625rem;
		padding: 0 1.125rem;
		border-top: 1px solid var(--line);
		background: var(--panel);
		font-size: 0.78125rem;
		white-space: nowrap;
	}

	.edge > div {
		display: flex;
		align-items: center;
		gap: 0.3125rem;
		cursor: pointer;
	}

	.more-below {
		flex: 1;
		justify-content: end;
		min-width: 0;
	}

	code {
		overflow: hidden;
		font-weight: 600;
		text-overflow: ellipsis;
	}

	.narrow .scroll {
		padding: 0.25rem 1.125rem 1.5rem;
	}

	/* Stay laid out behind the terminal, which keeps the scroll position. */
	.behind {
		position: absolute;
		inset: 37% 0 3.25rem;
		visibility: hidden;
	}

	/* Very short embeds have no space for a full-width indicator. */
	@media (max-height: 360px) {
		.edge {
			left: auto;
			max-width: 50%;
			border-left: 1px solid var(--line);
		}
	}

	@media (max-width: 639.98px) {
		.scroll {
			padding: 1rem 1.125rem 1.5rem;
		}
	}
</style>
