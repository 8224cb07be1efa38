<!--
	@component One machine's xterm.js terminal, sized to fit its container. Children are notes, which appear below
	its output.
-->
<script lang="ts">
	import { getAbortSignal, untrack, type Snippet } from 'svelte';
	import { TERMINAL } from '../../xterm/lazy.ts';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { runEarlyCommand, takeOver } from '../../xterm/early/take-over.ts';
	import { hasTerminalFont, loadTerminalFont } from '../../xterm/font.ts';
	import type { ViewportState } from '../../xterm/scrolling/viewport-state.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import { OVERFLOW_CONTROLS } from './lazy.ts';
	import TerminalOffers from './notes/TerminalOffers.svelte';

	let { session, machine, children }: { session: Session; machine: string; children: Snippet } = $props();
	const settings = useSettings();
	let place: HTMLElement;
	// Check the font synchronously, so that the terminal opens without delay if the font is cached.
	let hasFont = $state(hasTerminalFont());
	let ready = $derived(hasFont && TERMINAL.current !== undefined);

	if (!hasTerminalFont()) void loadTerminalFont().then(() => (hasFont = true));

	let isShown = $state(false);
	$effect(() => {
		if (!ready) return;
		const { screens } = session.terminals;
		const label = settings.t.terminal.label(machine);
		const show = (): void => {
			screens.show(machine, place, label);
			isShown = true;
		};
		if (screens.isOpen(machine)) return show();
		// Run each step in its own task, so that keystrokes can be handled in between.
		const steps = [...screens.openSteps(machine, place), show];
		let timer: ReturnType<typeof setTimeout> | undefined;
		const next = (): void => {
			const step = steps.shift();
			if (!step) return;
			timer = setTimeout(next);
			step();
		};
		timer = setTimeout(next);
		return () => clearTimeout(timer);
	});

	/** A command only counts for a step that has already begun. */
	let takesInput = $derived(
		session.phase === 'live' && (!session.initial?.lesson || (session.facts.presentLesson?.current ?? -1) >= 0)
	);
	$effect(() => {
		if (!takesInput) return;
		const { screens } = session.terminals;
		if (isShown) untrack(() => takeOver(machine, screens));
		else untrack(() => runEarlyCommand(machine, screens, place));
	});

	let sight = $state.raw<ViewportState | undefined>();
	$effect(() => {
		if (!isShown) return;
		let before = '';
		return session.terminals.screens.watch(machine, place, (now) => {
			// Skip redundant updates, because most keystrokes don't change the viewport state.
			const described = JSON.stringify(now);
			if (described !== before) sight = now;
			before = described;
		});
	});

	let hasFocus = $state(false);
	let box = $state.raw<DOMRectReadOnly | undefined>();
	let notesBox = $state.raw<DOMRectReadOnly | undefined>();
	let reminderBox = $state.raw<DOMRectReadOnly | undefined>();
	let offersBox = $state.raw<DOMRectReadOnly | undefined>();
	let offersWidth = $derived(offersBox?.width ?? 0);
	/** True if the offers take the reminder's place, because the output reaches the bottom. */
	let isFootTaken = $derived(offersWidth > 0 && sight !== undefined && sight.used + 2 > sight.rows);
	let hasReminder = $derived(hasFocus && !settings.hasTouch && !isFootTaken && !notesBox?.height);
	/** The width in pixels that the scroll buttons have to leave free. */
	let takenWidth = $derived(Math.max(offersWidth, hasReminder ? (reminderBox?.width ?? 0) : 0));
	/** The offset in pixels at which notes can start: below the output, the offers and the scroll buttons. */
	let freeFrom = $derived(sight ? (sight.used + 1.5) * sight.rowHeight : 0);
	/**
	 * The distance in pixels by which the terminal slides up, if the notes don't fit below its output. Resizing it
	 * instead would disturb running programs, and be an input in the recording.
	 */
	let lift = $derived.by(() => {
		const height = notesBox?.height ?? 0;
		const room = sight ? (sight.rows + 1.5) * sight.rowHeight - freeFrom : Infinity;
		return Math.max(0, Math.min(height, height - room));
	});

	$effect(() => {
		const observer = new ResizeObserver(() => session.terminals.screens.fit(machine));
		observer.observe(place);
		// Fit again once fonts have loaded, because the character size may have changed.
		const signal = getAbortSignal();
		void document.fonts.ready.then(() => signal.aborted || session.terminals.screens.fit(machine));
		return () => observer.disconnect();
	});
</script>

<div
	class={['place', { lifted: lift > 0 }]}
	style:--lift="{lift}px"
	style:visibility={session.phase === 'starting' ? 'hidden' : undefined}
	bind:contentRect={box}
>
	<div
		class="terminal"
		style:--beyond="{sight?.overflow ?? 0}px"
		bind:this={place}
		onfocusin={() => (hasFocus = true)}
		onfocusout={() => queueMicrotask(() => (hasFocus = place?.contains(document.activeElement)))}
	></div>
	{#if hasReminder}
		<p class="leave" aria-hidden="true" bind:contentRect={reminderBox}>
			{#each settings.t.terminal.leave.split(/(Esc|Tab)/) as part, i (i)}{#if i % 2}<kbd>
						{part}
					</kbd>{:else}{part}{/if}{/each}
		</p>
	{/if}
	<div class="offers" style:--used="{sight ? sight.used * sight.rowHeight : 0}px" bind:contentRect={offersBox}>
		<TerminalOffers {session} {machine} showsOutput={sight !== undefined && sight.below === 0 && sight.used > 1} />
	</div>
	{#if sight && box && OVERFLOW_CONTROLS.current}
		<OVERFLOW_CONTROLS.current.default
			{sight}
			room={box.width - (takenWidth > 0 ? takenWidth + 24 : 0)}
			{hasFocus}
			onscroll={(way) => session.terminals.screens.scroll(machine, way)}
		/>
	{/if}
	<div class="notes" style:--free="{freeFrom}px" bind:contentRect={notesBox}>
		{@render children()}
	</div>
</div>

<style>
	.place {
		--head: 0.5rem;
		--foot: 1.625rem;
		position: relative;
		flex: 1;
		min-height: 0;
	}

	.lifted {
		overflow: clip;
	}

	.lifted > :global(:not(.notes)) {
		translate: 0 calc(-1 * var(--lift));
	}

	/* Hide the horizontal scrollbar, because the scroll buttons replace it. */
	.terminal {
		position: absolute;
		inset: var(--head) 0 0 0.75rem;
		overflow: auto hidden;
		overscroll-behavior-x: contain;
		scrollbar-width: none;
	}

	/* The browser only handles horizontal panning. touch-scroll.ts handles vertical scrolling. */
	.terminal,
	.terminal :global(*) {
		touch-action: pan-x;
	}

	.leave {
		position: absolute;
		bottom: 0;
		left: 0.75rem;
		color: var(--ink-3);
		font-size: 0.71875rem;
		line-height: var(--foot);
		white-space: nowrap;
		pointer-events: none;
	}

	kbd {
		color: var(--ink-2);
		font-family: inherit;
		font-weight: 600;
	}

	/* Offers follow the last line. If that's at the bottom, they fit into the foot, so they never cover output. */
	.offers {
		position: absolute;
		top: min(var(--head) + var(--used), 100% - var(--foot));
		left: 0.75rem;
		display: flex;
		align-items: center;
		gap: 0.375rem;
		max-width: calc(100% - 1.5rem);
		height: var(--foot);
		white-space: nowrap;
	}

	.offers :global(.button.small) {
		min-height: 1.5rem;
		padding-block: 0;
	}

	.notes {
		position: absolute;
		z-index: 3;
		inset: calc(var(--head) + var(--free) - var(--lift)) 0.75rem auto;
		max-width: 48rem;
		display: flex;
		flex-direction: column;
		pointer-events: none;
	}

	/* Pin the history note to the bottom, so that it doesn't jump around while the learner seeks. */
	.notes:has(:global(.past)) {
		inset-block: auto 0;
	}

	.notes :global(:is(.note, button)) {
		pointer-events: auto;
	}

	.notes :global(.note) {
		align-items: center;
		margin: 0.125rem 0;
		padding: 0.375rem 0.5rem 0.375rem 0.75rem;
		border: 1px solid var(--line-2);
	}

	.terminal :global(.xterm) {
		height: 100%;
		padding-bottom: var(--foot);
		box-sizing: border-box;
	}

	/* Keep the vertical scrollbar visible when the terminal is wider than its container. */
	.terminal :global(.xterm .scrollbar.vertical) {
		translate: calc(-1 * var(--beyond));
	}

	/* Stop blinking after ten seconds of inactivity, because the animation repaints 60 times a second. */
	.terminal :global(.xterm-cursor-blink) {
		animation-iteration-count: 10 !important;
	}

	/* Stop the caret of xterm's hidden textarea from blinking too. */
	.terminal :global(.xterm-helper-textarea) {
		caret-animation: manual;
	}

	/* Make xterm's underline for hovered names dotted instead of solid. */
	.terminal :global(.xterm-rows span[style*='underline']) {
		text-decoration-style: dotted !important;
		text-underline-offset: 2px;
	}

	.terminal :global(.xterm-viewport) {
		background: transparent !important;
	}

	/* Show the focus with a bar at the left edge, because the cursor may be scrolled out of view. */
	.terminal:has(:global(.xterm.focus)) {
		box-shadow:
			-0.625rem 0 0 var(--term-bg),
			-0.75rem 0 0 var(--focus);
	}

	@media (forced-colors: active) {
		.terminal:has(:global(.xterm.focus)) {
			outline: 2px solid Highlight;
			outline-offset: -2px;
		}

		.terminal :global(.xterm.focus .xterm-cursor-block),
		.terminal :global(.xterm-selection div) {
			forced-color-adjust: none;
			background: Highlight !important;
			color: HighlightText !important;
		}
	}
</style>
