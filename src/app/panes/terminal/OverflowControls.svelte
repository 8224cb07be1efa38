<!--
	@component Indicates terminal output that's out of view, with a marker on each clipped row and buttons for scrolling.
-->
<script lang="ts">
	import { declineFocus } from '../../ui/dom/decline-focus.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import { FONT_SIZE } from '../../xterm/font.ts';
	import type { ViewportState, ScrollDirection } from '../../xterm/scrolling/viewport-state.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';

	interface Props {
		sight: ViewportState;
		/** The width available for the buttons, in pixels. */
		room: number;
		hasFocus: boolean;
		onscroll: (way: ScrollDirection) => void;
	}

	let { sight, room, hasFocus, onscroll }: Props = $props();
	const settings = useSettings();
	let t = $derived(settings.t.terminal.beyond);
	/**
	 * Only terminals with fewer rows show the "lines above" button. In taller terminals, users expect output to scroll
	 * away.
	 */
	const FEW_ROWS = 16;
	let above = $derived(sight.rows < FEW_ROWS ? sight.above : 0);

	/** Approximate widths in pixels of a character, an unlabelled button, a line-count button and the shortcut hint. */
	const WIDTH = { letter: 7, button: 44, lines: 120, keys: 64 };
	let hasKeys = $derived(hasFocus && !settings.hasTouch && room > 240 * settings.scale);
	let letters = $derived.by(() => {
		const others = (sight.isScrolled ? WIDTH.button : 0) + (sight.below || above ? WIDTH.lines : 0);
		return (room / settings.scale - WIDTH.button - others - (hasKeys ? WIDTH.keys : 0)) / WIDTH.letter;
	});
	/** The button's label: as many of the hidden column headings as fit without truncation. */
	let names = $derived.by(() => {
		const { hidden } = sight;
		for (let shown = hidden.length; shown > 0; shown--) {
			const text = hidden.slice(0, shown).join(', ') + (shown < hidden.length ? ` +${hidden.length - shown}` : '');
			if (text.length <= letters) return text;
		}
		return undefined;
	});
</script>

<div
	class="rows"
	aria-hidden="true"
	style:--row="{sight.rowHeight}px"
	style:font-size="{FONT_SIZE * settings.screenOptions.scale}px"
>
	{#if sight.pinned.some(Boolean)}
		<div class="kept-column">
			{#each sight.pinned as text, row (row)}
				{#if text}<span class="cell" style:top="{row * sight.rowHeight}px">{text}</span>{/if}
			{/each}
		</div>
	{/if}
	{#each sight.clipped as row (row)}
		<span class="cut" style:top="{row * sight.rowHeight}px"><Icon name="chevron-right" size={11} /></span>
	{/each}
</div>
<div class="beyond" style:--used="{sight.used * sight.rowHeight}px">
	{#if sight.below > 0}
		<button data-way="down" onmousedown={declineFocus} onclick={() => onscroll('down')}>
			<span class="cue">{t.below(sight.below)}<Icon name="chevron-down" size={13} /></span>
		</button>
	{:else if above > 0}
		<button data-way="up" onmousedown={declineFocus} onclick={() => onscroll('up')}>
			<span class="cue">{t.above(above)}<span class="turned"><Icon name="chevron-down" size={13} /></span></span>
		</button>
	{/if}
	{#if sight.isScrolled}
		<button data-way="left" title={`${t.left} (Shift+←)`} onmousedown={declineFocus} onclick={() => onscroll('left')}>
			<span class="visually-hidden">{t.left}</span><span class="cue">
				<Icon name="chevron-left" size={13} />{#if hasKeys && sight.clipped.length === 0}<kbd aria-hidden="true">
						Shift+←
					</kbd>{/if}
			</span>
		</button>
	{/if}
	{#if sight.clipped.length > 0}
		<button
			data-way="right"
			title={`${t.right(sight.hidden)} (Shift+→)`}
			onmousedown={declineFocus}
			onclick={() => onscroll('right')}
		>
			<span class="visually-hidden">{t.right(sight.hidden)}</span><span class="cue" aria-hidden="true">
				{#if names}<code>{names}</code>{:else}{t.more}{/if}{#if hasKeys}<kbd>Shift+→</kbd>{/if}<Icon
					name="chevron-right"
					size={13}
				/>
			</span>
		</button>
	{/if}
</div>

<style>
	.rows {
		position: absolute;
		inset: var(--head) 0 var(--foot);
		overflow: hidden;
		pointer-events: none;
	}

	.rows span {
		position: absolute;
		height: var(--row);
		background: var(--term-bg);
	}

	.cell {
		padding-left: 0.75rem;
		color: var(--term-fg);
		font: 400 1em / var(--row) var(--mono);
		white-space: pre;
	}

	.cell::after {
		content: '';
		position: absolute;
		inset: 0 0.375rem 0 auto;
		border-right: 1px solid var(--line-2);
	}

	.cut {
		right: 0;
		display: grid;
		place-items: center;
		width: 12px;
		border-left: 1px solid var(--line-2);
		color: var(--ink);
	}

	/* Place the buttons just below the last non-empty row, so that they don't cover output. */
	.beyond {
		position: absolute;
		top: min(var(--head) + var(--used), 100% - var(--foot));
		right: 0.375rem;
		display: flex;
		align-items: end;
		gap: 0.25rem;
		height: var(--foot);
	}

	button {
		display: flex;
		align-items: end;
		flex: none;
		height: var(--foot);
		padding-bottom: 2px;
	}

	button:focus-visible {
		outline: 0;
	}

	.cue {
		display: flex;
		align-items: center;
		justify-content: center;
		gap: 0.375rem;
		min-width: 1.75rem;
		height: 1.375rem;
		padding: 0 0.375rem 0 0.5rem;
		border: 1px solid var(--line-2);
		border-radius: 6px;
		background: var(--panel);
		font-size: 0.75rem;
		white-space: nowrap;
	}

	button:hover .cue {
		background: var(--hover);
	}

	button:focus-visible .cue {
		outline: 2px solid var(--focus);
	}

	code {
		font-size: 0.71875rem;
		font-weight: 600;
	}

	kbd {
		color: var(--ink-2);
		font-family: var(--sans);
	}

	.turned {
		rotate: 180deg;
	}

	/* Extend the touch target upwards. */
	@media (pointer: coarse) {
		button {
			height: var(--hit);
		}

		.cue {
			min-width: var(--hit);
		}
	}
</style>
