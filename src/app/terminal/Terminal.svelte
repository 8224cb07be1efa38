<!-- @component The screen of one machine: an xterm that fits its place in the same frame. Takes the session and the machine's name. -->
<script lang="ts">
	import { TERMINAL } from '../screens/parts.ts';
	import type { Session } from '../session/session.svelte.ts';
	import { takeOver } from '../screens/early/take-over.ts';
	import { hasTerminalFont, terminalFont } from '../screens/font.ts';
	import { useSettings } from '../settings/settings.svelte.ts';

	let { session, machine }: { session: Session; machine: string } = $props();
	const settings = useSettings();
	let place: HTMLElement;
	// With the font already loaded, the terminal can take keys right away.
	let hasFont = $state(hasTerminalFont());
	let ready = $derived(hasFont && TERMINAL.now !== undefined);

	if (!hasTerminalFont()) void terminalFont().then(() => (hasFont = true));

	let isShown = $state(false);
	$effect(() => {
		if (!ready) return;
		const { screens } = session.terminals;
		const label = settings.t.terminal.label(machine);
		const show = (): void => {
			screens.show(machine, place, label);
			takeOver(machine, screens);
			isShown = true;
		};
		if (screens.isOpen(machine)) return show();
		// Keys can get in between.
		const steps = [...screens.opening(machine, place), show];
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

	/** First columns of tables, while the screen is scrolled sideways. */
	let column = $state.raw<{ rows: string[]; height: number } | undefined>();
	function keepColumn(): void {
		if (!(place.firstElementChild as HTMLElement | null)?.style.width) {
			column = undefined;
			return;
		}
		place.style.setProperty('--beyond', `${place.scrollWidth - place.clientWidth - place.scrollLeft}px`);
		column = place.scrollLeft > 4 ? session.terminals.screens.firstColumns(machine) : undefined;
	}
	$effect(() => (isShown ? session.terminals.screens.onDrawn(machine, keepColumn) : undefined));

	$effect(() => {
		const observer = new ResizeObserver(() => session.terminals.screens.fit(machine));
		observer.observe(place);
		// A font that comes late has other letters than those that were measured.
		void document.fonts.ready.then(() => session.terminals.screens.fit(machine));
		return () => observer.disconnect();
	});
</script>

<div class="terminal" bind:this={place} onscroll={keepColumn}></div>
{#if column?.rows.some((row) => row !== '')}
	<div
		class="kept-column"
		style:line-height="{column.height}px"
		style:font-size="{12.5 * settings.scale}px"
		aria-hidden="true"
	>
		{#each column.rows as row, i (i)}<span class:cell={row !== ''} style:top="{i * column.height}px">{row}</span>{/each}
	</div>
{/if}

<style>
	.terminal {
		position: absolute;
		inset: 0.5rem 0 0 0.75rem;
		overflow: auto hidden;
		scrollbar-color: var(--line-2) transparent;
		scrollbar-width: thin;
	}

	/* Up and down: touch-scroll.ts. */
	.terminal,
	.terminal :global(*) {
		touch-action: pan-x;
	}

	.kept-column {
		position: absolute;
		top: 0.5rem;
		left: 0;
		height: calc(100% - 0.875rem);
		overflow: hidden;
		width: 100%;
		pointer-events: none;
		color: var(--term-fg);
		font-family: var(--mono);
		white-space: pre;
	}

	.kept-column span {
		position: absolute;
	}

	.kept-column .cell {
		padding-left: 0.75rem;
		border-right: 1px solid var(--line-2);
		background: var(--term-bg);
	}

	/* At its foot there's room for the bar that scrolls a wide table sideways. */
	.terminal :global(.xterm) {
		height: 100%;
		padding-bottom: 0.75rem;
		box-sizing: border-box;
	}

	/* Of a wide terminal, the bar that scrolls up and down stays at the edge of the view. */
	.terminal :global(.xterm .scrollbar.vertical) {
		translate: calc(-1 * var(--beyond, 0px));
	}

	/* A blinking cursor is drawn 60 times a second, so it rests ten seconds after the last change, as in other terminals. */
	.terminal :global(.xterm-cursor-blink) {
		animation-iteration-count: 10 !important;
	}

	/* The field that takes the keys is out of sight, but its own cursor would blink, too. */
	.terminal :global(.xterm-helper-textarea) {
		caret-animation: manual;
	}

	/* A name whose mark has the ring: xterm underlines it by itself, solid. */
	.terminal :global(.xterm-rows span[style*='underline']) {
		text-decoration-style: dotted !important;
		text-underline-offset: 2px;
	}

	.terminal :global(.xterm-viewport) {
		background: transparent !important;
	}

	/* The cursor may be scrolled out of sight. */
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
