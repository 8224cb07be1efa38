<!-- @component Scrolls a step's text: remembers where the learner was, and says when there's more below. -->
<script lang="ts">
	import { tick, type Snippet } from 'svelte';
	import Icon from '../../ui/icons/Icon.svelte';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useSettings } from '../../page/settings/settings.svelte.ts';
	import { bringIntoView, cutQuestion, scrollBy } from './scrolling.ts';

	interface Props {
		session: Session;
		/** Different for each step of each lesson. */
		here: string;
		onclick: (event: MouseEvent) => void;
		children: Snippet;
	}

	let { session, here, onclick, children }: Props = $props();
	const settings = useSettings();
	let scroller: HTMLElement;

	/** Every step begins at its top; after a reload, or a look elsewhere, it's where the learner left it. */
	let shown = '';
	$effect(() => {
		const key = here;
		if (shown !== '' && shown !== key) {
			restoring = undefined;
			session.notes.scroll = 0;
			// Scrolling lays out the new step, which the next frame does anyway.
			requestAnimationFrame(() => scroller?.scrollTo(0, 0));
		} else if (session.phase === 'live' && shown === '' && session.notes.scroll > 0) {
			void tick().then(() => restoreScroll(session.notes.scroll, RESTORING_MS / RESTORE_EVERY_MS));
		}
		if (session.phase === 'live') shown = key;
	});
	/** Goals, answers and fonts arrive after the machines, and the step is shorter without them. So it's tried for a while. */
	const RESTORING_MS = 5000;
	const RESTORE_EVERY_MS = 100;
	/** How far it could be scrolled so far. */
	let restoring: number | undefined;
	function restoreScroll(wanted: number, tries: number): void {
		if (!scroller) return;
		scroller.scrollTop = wanted;
		restoring = scroller.scrollTop < wanted - 1 && tries > 0 ? scroller.scrollTop : undefined;
		if (restoring !== undefined)
			setTimeout(() => restoring !== undefined && restoreScroll(wanted, tries - 1), RESTORE_EVERY_MS);
	}
	function scrolled(): void {
		// The last event can come after the lesson has gone.
		if (!scroller) return;
		lookBelow();
		if (shown === '' || session.phase !== 'live') return;
		if (restoring !== undefined && Math.abs(scroller.scrollTop - restoring) < 1) return;
		// The learner scrolls.
		restoring = undefined;
		session.notes.scroll = scroller.scrollTop;
	}

	/** Pixels at the end that have nothing to read. */
	const PADDING = 40;
	/** The most pixels that a goal's reason takes. */
	const REASON = 100;
	let below = $state<'text' | 'answers' | undefined>();
	function lookBelow(): void {
		const hasMore = scroller.scrollHeight - scroller.scrollTop - scroller.clientHeight > PADDING;
		below = hasMore ? (cutQuestion(scroller) ? 'answers' : 'text') : undefined;
	}
	let hasPressed = false;
	function pressed(event: MouseEvent): void {
		hasPressed = true;
		onclick(event);
	}
	function watchSize(content: HTMLElement): () => void {
		let height = 0;
		const observer = new ResizeObserver(() => {
			if (!scroller) return;
			// A reason that appears at a goal mustn't cover the command that has just been pressed.
			const lost = height - scroller.clientHeight;
			if (hasPressed && lost > 0 && lost < REASON && scroller.scrollTop > 0 && !below) scroller.scrollTop += lost;
			height = scroller.clientHeight;
			lookBelow();
		});
		observer.observe(content);
		observer.observe(content.parentElement!);
		return () => observer.disconnect();
	}
	function showMore(): void {
		const question = cutQuestion(scroller);
		const fits = question && question.clientHeight < scroller.clientHeight;
		if (fits) bringIntoView(question);
		else scrollBy(scroller, scroller.clientHeight * 0.7);
	}
</script>

<div class="scroller">
	<!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
	<div class="scroll" bind:this={scroller} onclick={pressed} onscroll={scrolled}>
		<div {@attach watchSize}>{@render children()}</div>
	</div>
	<!-- Only for the eye: the keyboard and screen readers go through all of the text anyway. -->
	{#if below}
		<div class="more-below" aria-hidden="true" onclick={showMore}>
			{settings.t.step.below[below]}<Icon name="chevron-down" size={14} />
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
		/* Hidden words in it must not stretch the page. */
		position: relative;
		flex: 1;
		min-height: 0;
		padding: 1.25rem 1.625rem 1.5rem;
		overflow-y: auto;
		overflow-wrap: break-word;
		scroll-padding-bottom: 2.25rem;
	}

	.more-below {
		position: absolute;
		right: 1rem;
		bottom: 0;
		display: flex;
		align-items: center;
		gap: 0.25rem;
		padding: 0.25rem 0.5rem 0.25rem 0.625rem;
		border: 1px solid var(--line-2);
		border-bottom: 0;
		border-radius: 6px 6px 0 0;
		background: var(--paper);
		color: var(--ink);
		font-size: 0.78125rem;
		white-space: nowrap;
		cursor: pointer;
	}

	@media (max-width: 639.98px) {
		.scroll {
			padding: 1rem 1.125rem 1.5rem;
		}
	}
</style>
