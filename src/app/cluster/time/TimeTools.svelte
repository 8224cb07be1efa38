<!--
	@component The collapsed time bar. It shows Undo and a button that opens the timeline, plus the clock unless time is
	running normally.
-->
<script lang="ts">
	import Icon from '../../ui/icons/Icon.svelte';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import { formatClock } from '../../ui/widgets/clock.ts';
	import BackToPresent from './BackToPresent.svelte';
	import SkipWait from './SkipWait.svelte';
	import UndoButtons from './UndoButtons.svelte';
	import { keepTypingFocus } from './keep-typing-focus.ts';
	import { watchPause } from './pause.svelte.ts';

	interface Props {
		session: Session;
		/** False if the parent places the button that skips a wait. */
		hasSkip?: boolean;
	}

	let { session, hasSkip = true }: Props = $props();
	const { settings, workspace } = useApp();
	let t = $derived(settings.t.time);
	let isOpen = $derived(workspace.isOpen('timeline'));
	let playing = $derived(session.playback.isRunning);
	let speed = $derived(session.playback.status.speed);
	let isPast = $derived(session.facts.pastView !== undefined);
	let idle = $derived(session.phase !== 'live' || session.stopped !== undefined);
	const pause = watchPause(() => session);
</script>

<div class="time-tools" data-playing={playing}>
	{#if isOpen}
		{#if hasSkip}<SkipWait {session} />{/if}
	{:else if isPast}
		<time class="past">{formatClock(session.now)}</time>
		<BackToPresent {session} />
	{:else}
		{#if pause.isShown}
			<time>{formatClock(session.now)}</time>
			<span class="state">{t.paused}</span>
			<button
				class="button small primary"
				{@attach keepTypingFocus(session, settings)}
				title={`${t.play} (Alt+P)`}
				onclick={session.playback.play}
			>
				<Icon name="play" size={12} />{t.play}
			</button>
		{:else}
			{#if speed !== 1 && !idle}
				<time>{formatClock(session.now)}</time>
				<button
					class="button small speed"
					{@attach keepTypingFocus(session, settings)}
					title={t.normalSpeed}
					aria-label={`${speed}×: ${t.normalSpeed}`}
					onclick={() => session.playback.setSpeed(1)}
				>
					{speed}×<Icon name="cross" size={12} />
				</button>
			{/if}
			{#if hasSkip}<SkipWait {session} />{/if}
		{/if}
		<UndoButtons {session} {idle} isInLine />
	{/if}
	{#if isOpen || !workspace.isQuiet}<button
			class="button ghost small opens"
			aria-expanded={isOpen}
			disabled={workspace.isCauseHidden}
			aria-label={t.timeline}
			title={`${t.timeline} (Alt+M)`}
			onclick={() => workspace.setOpen('timeline', !isOpen)}
		>
			{t.timeline}<span class={{ turned: isOpen }}><Icon name="chevron-down" size={14} /></span>
		</button>{/if}
</div>

<style>
	.time-tools {
		display: flex;
		flex: none;
		align-items: center;
		justify-content: end;
		gap: 0.375rem;
		white-space: nowrap;
	}

	time {
		font: 400 0.8125rem/1.5 var(--mono);
	}

	.past {
		padding: 0.125rem 0.375rem;
		border-radius: 3px;
		background: var(--honey-soft);
	}

	.state {
		color: var(--ink-2);
	}

	.button {
		flex: none;
		gap: 0.3125rem;
	}

	.speed {
		font-family: var(--mono);
	}

	.button.opens {
		padding-right: 0.375rem;
	}

	.turned {
		rotate: 180deg;
	}

	/* On touch screens, buttons are as tall as the bar, so draw their outline inset. */
	@media (pointer: coarse) {
		.time-tools :global(.button.small:not(.ghost, .popover *, dialog *)) {
			border: solid transparent;
			border-width: 5px 0;
			border-radius: 6px / 11px;
			background-clip: padding-box;
			box-shadow: inset 0 0 0 1px var(--line-2);
		}
	}

	@container (max-width: 50rem) {
		.state,
		.time-tools:has(time) :global(.undo span) {
			display: none;
		}
	}

	/* On phones, hide Redo, the clock or the branch button when too many controls would be visible at once. */
	@container (max-width: 28rem) {
		.time-tools {
			gap: 0.125rem;
		}

		.time-tools:has(time) :global(.redo),
		.time-tools:has(.speed):has(:global(.skip-wait)) time,
		.time-tools:has(:global(.skip-wait)):has(:global(.branches)) :global(:is(.redo, .undo span)),
		.time-tools:has(.speed):has(:global(.skip-wait)) :global(.branches) {
			display: none;
		}
	}
</style>
