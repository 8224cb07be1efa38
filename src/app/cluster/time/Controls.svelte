<!-- @component The time bar, with the virtual clock, playback buttons, speed control and timeline. -->
<script lang="ts">
	import Icon from '../../ui/icons/Icon.svelte';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import { formatClock } from '../../ui/widgets/clock.ts';
	import BackToPresent from './BackToPresent.svelte';
	import SkipWait from './SkipWait.svelte';
	import SpeedControl from './SpeedControl.svelte';
	import { TIMELINE_TEXT } from './lazy.ts';
	import Timeline from './Timeline.svelte';
	import UndoButtons from './UndoButtons.svelte';
	import { keepTypingFocus } from './keep-typing-focus.ts';

	interface Props {
		session: Session;
		compact?: boolean;
		/**
		 * True if the compact bar should include "Skip the wait". Set to false if the explanation line already shows that
		 * button.
		 */
		hasSkip?: boolean;
		/** If set, the bar has its own close button. Used when the bar replaces the button that opened it. */
		onclose?: () => void;
	}

	let { session, compact = false, hasSkip = true, onclose }: Props = $props();
	const settings = useSettings();
	let t = $derived(settings.t.time);
	let texts = $derived(settings.t.timeMachine);
	let playing = $derived(session.playback.isRunning);
	let isPast = $derived(session.facts.pastView !== undefined);
	let idle = $derived(session.phase !== 'live' || session.stopped !== undefined);
</script>

{#snippet back()}
	<button
		class="icon-button"
		disabled={idle}
		aria-label={texts.back}
		title={`${texts.back} (Alt+,)`}
		onclick={() => void session.time.step(-1)}
	>
		<Icon name="step-back" />
	</button>
{/snippet}

{#snippet forward()}
	<button
		class="icon-button"
		disabled={idle}
		aria-label={t.step}
		title={`${t.step} (Alt+.)`}
		onclick={session.playback.stepEvent}
	>
		<Icon name="step-forward" />
	</button>
{/snippet}

<section
	class={['controls', { compact, closable: onclose, 'as-text': settings.asText && !compact }]}
	id="time"
	data-playing={playing}
	aria-label={settings.t.pane.time}
	tabindex="-1"
>
	{#if !compact}
		<div class={['clock', { past: isPast }]}>
			<time>{formatClock(session.now)}</time>
			<span>{isPast ? texts.past : session.playback.status.waiting ? t.waiting : playing ? t.virtual : t.paused}</span>
		</div>
	{/if}
	<div class="buttons">
		{#if !compact}{@render back()}{/if}
		<button
			class="button primary play"
			{@attach keepTypingFocus(session, settings)}
			disabled={idle}
			aria-label={playing ? t.pause : t.play}
			title={`${playing ? t.pause : t.play} (Alt+P)`}
			onclick={() => (playing ? session.playback.pause() : session.playback.play())}
		>
			<Icon name={playing ? 'pause' : 'play'} />
		</button>
		{#if !compact}{@render forward()}<SpeedControl {session} />{/if}
		{#if !compact || !isPast}<UndoButtons {session} {idle} />{:else}{@render back()}{/if}
		<!--
			Phones can't fit both Redo and the step button. The step button comes last, so that hiding it doesn't move Undo.
		-->
		{#if compact && (isPast || !session.time.canRedo)}{@render forward()}{/if}
	</div>
	{#if compact}<time class={['small', { past: isPast }]}>{formatClock(session.now)}</time>{:else}<span class="line"
		></span>{/if}
	<!--
		The compact bar always draws the timeline. On narrow pages, its text alternative is shown below the diagram's text
		instead.
	-->
	{#if settings.asText && !compact}
		{const text = $derived(TIMELINE_TEXT.current)}
		{#if text}<text.default {session} />{/if}
	{:else}<Timeline {session} {compact} />{/if}
	{#if isPast}
		<BackToPresent {session} />
	{:else if compact}
		{#if hasSkip}<SkipWait {session} />{/if}
		<SpeedControl {session} compact />
	{/if}
	{#if onclose}
		<button class="icon-button close" aria-label={t.closeTimeline} title={t.closeTimeline} onclick={onclose}>
			<Icon name="cross" size={14} />
		</button>
	{/if}
</section>

<style>
	.controls {
		display: flex;
		flex: none;
		align-items: center;
		gap: 0.75rem;
		min-width: 0;
		height: 4.5rem;
		padding: 0 0.75rem 0 1.125rem;
		background: var(--panel);
	}

	.as-text {
		height: 9rem;
	}

	.controls:focus-visible {
		outline-offset: -3px;
	}

	.clock {
		display: grid;
		min-width: 6.5rem;
	}

	time {
		font: 400 1.25rem/1.35 var(--mono);
		font-variant-numeric: tabular-nums;
	}

	.past {
		background: var(--honey-soft);
		box-shadow: 0 0 0 0.375rem var(--honey-soft);
	}

	.clock span {
		color: var(--ink-3);
		font-size: 0.71875rem;
		line-height: 1.3;
	}

	.buttons {
		display: flex;
		align-items: center;
		gap: 0.375rem;
	}

	.play {
		width: 2.375rem;
		min-width: var(--hit);
		padding: 0;
	}

	.close {
		flex: none;
	}

	.line {
		align-self: stretch;
		width: 1px;
		background: var(--line);
	}

	.compact {
		gap: 0.5rem;
		height: 3.25rem;
		padding: 0 0.375rem 0 0.75rem;
	}

	.small {
		font-size: 0.9375rem;
	}

	/* In a narrow bar, give the timeline its own row, so that it's wide enough for touch input. */
	@container (max-width: 40rem) {
		.closable {
			flex-wrap: wrap;
			align-content: center;
			gap: 0 0.25rem;
			height: 6rem;
		}

		.closable .small {
			order: -3;
			width: 4.25rem;
		}

		.closable > :global(.timeline) {
			order: -2;
			flex: 1 0 calc(100% - 8rem);
		}

		.close {
			order: -1;
		}

		.closable .buttons {
			flex: 1;
			gap: 0;
		}
	}

	@media (max-width: 359.98px) {
		.controls:not(.closable) .small {
			display: none;
		}
	}
</style>
