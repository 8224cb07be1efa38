<!-- @component The lesson's footer during Watch. It also keeps the block that's being watched in view. -->
<script lang="ts">
	import { tick, untrack } from 'svelte';
	import { useApp } from '../../../page/state/app-state.svelte.ts';
	import { firstClick } from '../../../ui/dom/first-click.ts';
	import Icon from '../../../ui/icons/Icon.svelte';
	import type { LessonWatch } from '../../watch/lesson-watch.svelte.ts';
	import { WATCH_TEXTS } from '../../watch/texts.ts';
	import WatchButtons from '../../watch/WatchButtons.svelte';
	import type { Announcer } from '../announcer.svelte.ts';
	import { bringIntoView, scrollBy } from '../scrolling.ts';

	/** `isReadOnly` is true in an embed whose readers can't type. */
	let { announcer, isReadOnly }: { announcer: Announcer; isReadOnly: boolean } = $props();
	const { settings, lessonNav } = useApp();
	let t = $derived(WATCH_TEXTS[settings.language]);
	let watch = $derived(lessonNav.watch as LessonWatch | undefined);
	let director = $derived(watch?.stage?.director);
	let hold = $derived(director?.hold);
	let isOver = $derived(director?.isOver ?? false);
	let challenge = $derived(isOver && !isReadOnly ? watch?.challenge : undefined);
	/** What's announced to screen readers, too. */
	let news = $derived.by(() => {
		if (challenge) return t.challenge(challenge.title);
		if (isOver) return t.end;
		if (director?.isPlaying !== false) return '';
		return settings.touch ? t.paused : t.pausedWithKeys;
	});
	let status = $derived.by(() => {
		const speed = watch?.stage?.fastSpeed;
		if (speed) return t.fast(speed);
		if (hold?.kind === 'question') return t.question;
		return news || (isReadOnly || settings.touch ? t.watching : t.typeToTakeOver);
	});
	let footer: HTMLElement | null;

	const marked = (): Element | null | undefined => footer?.closest('#lesson')?.querySelector('[data-watched]');

	$effect(() => {
		void [watch?.block, lessonNav.step];
		const isRead = hold?.kind === 'text' || hold?.kind === 'question';
		// Wait for a frame, so that this wins over the scrolling of a new step and of new blocks.
		const frame = requestAnimationFrame(() =>
			requestAnimationFrame(() => {
				const element = marked();
				if (!element) return;
				bringIntoView(element);
				if (isRead) announcer.announce(element.textContent);
			})
		);
		return () => cancelAnimationFrame(frame);
	});

	// If a text is taller than the pane, show its end for the second half of its time.
	let isHalfRead = $derived(hold !== undefined && (director?.progress ?? 0) > 0.5);
	$effect(() => {
		const element = isHalfRead ? marked() : undefined;
		const scroller = element?.closest('.scroll');
		if (!element || !scroller) return;
		const hidden = element.getBoundingClientRect().bottom - scroller.getBoundingClientRect().bottom;
		if (hidden > 0) scrollBy(scroller, hidden + 40);
	});

	// The Watch button had the focus, and has just been replaced.
	$effect(() => {
		void untrack(tick).then(() => {
			if (document.hasFocus() && document.activeElement?.matches('#lesson'))
				footer?.querySelector<HTMLElement>('.toggle')?.focus({ preventScroll: true });
		});
	});
</script>

<footer bind:this={footer} data-watch={hold?.kind ?? 'acting'} data-playing={director?.isPlaying ?? false}>
	<div class="time" style:scale="{isOver ? 0 : Math.min(1, hold ? director!.progress : 0)} 1"></div>
	<div class="status" class:offer={isOver}>
		<p>{status}</p>
		{#if challenge}
			<button class="button primary" onclick={firstClick(() => void watch?.tryChallenge())}
				>{t.tryChallenge}<Icon name="chevron-right" /></button
			>
		{/if}
	</div>
	<p class="visually-hidden" role="status">{news}</p>
	<div class="controls">
		<WatchButtons
			isPlaying={director?.isPlaying ?? true}
			{isOver}
			onstep={(by) => director?.step(by)}
			ontoggle={() => (isOver ? void watch?.replay() : director?.toggle())}
		/>
		<span>
			{#if !isReadOnly && !challenge}
				<button class="button ghost" disabled={!director} title={t.takeOverWhat} onclick={() => watch?.takeOver()}
					>{t.takeOver}</button
				>
			{/if}
			<button class="button ghost" title={t.stopWhat} onclick={firstClick(() => watch?.stop())}>{t.stop}</button>
		</span>
	</div>
</footer>

<style>
	footer {
		position: relative;
		flex: none;
		border-top: 1px solid var(--line);
	}

	/* The bar shows how much of the hold's time has passed. */
	.time {
		position: absolute;
		inset: -1px 0 auto;
		height: 2px;
		background: var(--honey);
		transform-origin: left;
	}

	.status {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0.5rem;
		padding: 0.5rem 1.125rem 0.125rem;
		color: var(--ink-2);
		font-size: 0.8125rem;
	}

	.offer {
		padding-block: 0.75rem;
		background: var(--honey-soft);
		color: var(--ink);
		font-size: 0.875rem;
	}

	.controls {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		justify-content: space-between;
		padding: 0.125rem 0.625rem 0.375rem;
	}

	span {
		display: flex;
	}

	.ghost {
		padding-inline: 0.5rem;
		white-space: nowrap;
	}

	/* The mark is a bar in the margin, so that it doesn't move the text. */
	:global(#lesson :is([data-watched], h1[data-watched] ~ article > .prose)) {
		position: relative;
	}

	:global(#lesson :is([data-watched], h1[data-watched] ~ article > .prose)::before) {
		content: '';
		position: absolute;
		inset: 0 auto 0 -0.75rem;
		border-left: 4px solid var(--focus);
		border-radius: 2px;
	}

	/* The goals don't ask a viewer to do anything. */
	:global(#lesson:has([data-watch]) .goals :is(.say, .todo)),
	:global(#lesson:has([data-watch]) .goals:not(:has(li, .reached))) {
		display: none;
	}

	/* Unless the viewer has paused, the text isn't waiting for them to scroll. */
	:global(#lesson:has([data-watch][data-playing='true']) .edge) {
		display: none;
	}
</style>
