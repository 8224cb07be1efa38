<!--
	@component The input area below the terminal on phones: the step's commands as chips, extra keys, and a text field
	that works with IMEs.
-->
<script lang="ts">
	import { untrack } from 'svelte';
	import { isComposing } from '../../ui/dom/keyboard.ts';
	import { firstUnfilledPlaceholder, fillCommand, showCommand } from '../../../core/lesson/script/placeholders.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import MachineGlyph from '../../ui/icons/MachineGlyph.svelte';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useApp } from '../../page/state/app-state.svelte.ts';
	import { plainQuotes } from '../xterm/punctuation.ts';
	import { InputLine, joinContinuedLines } from './input-line.svelte.ts';
	import { markOf } from './marks.ts';
	import { tokenOffer } from './token-offer.ts';

	let { session }: { session: Session } = $props();
	const { settings, router, lessonNav } = useApp();
	let t = $derived(settings.t.terminal);
	let terminals = $derived(session.terminals);
	let machine = $derived(terminals.shown);
	let offer = $derived(tokenOffer(session, machine, t));
	let field: HTMLInputElement;

	const line = new InputLine((keys) => terminals.screens.type(machine, keys));
	let atPrompt = $derived(session.preview ? undefined : terminals.lineOf(machine));
	$effect(() => {
		const text = atPrompt?.text;
		untrack(() => line.sync(text));
		// Scroll the field to the end of the line, where the text has changed.
		requestAnimationFrame(() => field && (field.scrollLeft = field.scrollWidth));
	});
	// When the page replaces the shell's line (as "Fix it" does), also discard unsent text in the field.
	$effect(() => {
		terminals.onReplace = () => line.discardEdits();
		return () => (terminals.onReplace = undefined);
	});

	let chips = $derived.by(() => {
		const step = router.route.page === 'lesson' ? lessonNav.lesson?.steps[lessonNav.step] : undefined;
		if (!step || step.challenge) return [];
		const { cluster } = session.facts;
		const turnAbove = (index: number): number =>
			step.blocks.slice(0, index).findLastIndex(({ type }) => type === 'turn');
		return lessonNav.guide.open
			.filter((block) => !block.turn || session.notes.revealed[`${step.id}/${turnAbove(step.blocks.indexOf(block))}`])
			.flatMap((block) => (block.type === 'command' ? [block.command] : []))
			.filter(({ node, text }) => !firstUnfilledPlaceholder(text, node, cluster))
			.map(({ node, text }) => ({
				node,
				command: joinContinuedLines(fillCommand(text, node, cluster)),
				shown: joinContinuedLines(showCommand(text, node, cluster))
			}));
	});

	const UP = '\x1b[A';
	const DOWN = '\x1b[B';
	let keys = $derived<{ label: string; name?: string; press: () => void }[]>([
		{ label: 'Tab', press: () => line.edit('\t') },
		{ label: '↑', name: t.earlier, press: () => line.edit(UP) },
		{ label: '↓', name: t.later, press: () => line.edit(DOWN) },
		{ label: '^C', press: () => line.end('\x03') },
		...['-', '=', '/', ':', '|'].map((sign) => ({ label: sign, press: () => put(sign) }))
	]);

	export function focus(): void {
		field.focus();
	}

	function put(sign: string): void {
		const { text } = line;
		const at = field.selectionStart ?? text.length;
		line.text = text.slice(0, at) + sign + text.slice(field.selectionEnd ?? at);
		field.focus();
		requestAnimationFrame(() => field?.setSelectionRange(at + 1, at + 1));
	}

	function insertToken(): void {
		if (offer) line.text = line.text === '' ? offer.token.text : line.text + offer.token.token;
		field.focus();
	}

	function take(node: string, command: string): void {
		terminals.show(node);
		line.text = command;
		field.focus();
	}

	function typed(isUnfinished: boolean): void {
		terminals.screens.showCursor(machine);
		if (isUnfinished) return;
		// Undo the smart quotes and dashes that phones substitute during typing.
		line.text = plainQuotes(field.value);
		terminals.checkPunctuation(machine, line.text);
	}

	function key(event: KeyboardEvent): void {
		// During IME composition, Enter and the arrow keys control the candidate list.
		if (isComposing(event)) return;
		if (event.key === 'Enter') line.end('\r');
		else if (event.key === 'ArrowUp' || event.key === 'ArrowDown') line.edit(event.key === 'ArrowUp' ? UP : DOWN);
		else return;
		event.preventDefault();
	}

	/** Keeps the focus in the text field, so that the on-screen keyboard stays open. */
	const keepFocus = (event: MouseEvent): void => event.preventDefault();
</script>

<div class="input" class:low={settings.layout === 'landscape'}>
	<div class="above">
		{#if chips.length > 0 || offer}
			<div class="chips">
				{#if offer}<button class="chip token" onclick={insertToken}>{offer.label}</button>{/if}
				{#if chips.length > 0}<span>{t.fromStep}</span>{/if}
				{#each chips as { node, command, shown }, i (i)}
					<button
						class="chip"
						class:taken={node === machine && line.text === command}
						onclick={() => take(node, command)}
						>{#if node !== machine}<b>{node}$ </b>{/if}{shown}</button
					>
				{/each}
			</div>
		{/if}
		<div class="keys">
			{#each keys as { label, name, press } (label)}
				<button class="cap" aria-label={name} onmousedown={keepFocus} onclick={press}>{label}</button>
			{/each}
		</div>
	</div>
	<div class="line">
		<span class="machine"><MachineGlyph mark={markOf(session, machine)} size={15} />{machine}</span>
		<input
			bind:this={field}
			bind:value={line.text}
			onkeydown={key}
			oninput={(event) => typed(event instanceof InputEvent && event.isComposing)}
			oncompositionend={() => typed(false)}
			aria-label={t.input(machine)}
			autocapitalize="none"
			autocomplete="off"
			autocorrect="off"
			spellcheck="false"
			enterkeyhint="send"
		/>
		<button class="button primary" aria-label={t.send} onclick={() => line.end('\r')}
			><Icon name="chevron-right" /></button
		>
	</div>
</div>

<style>
	.input {
		display: grid;
		gap: 0.5rem;
		flex: none;
		padding: 0 0.75rem 0.5rem;
		background: var(--panel);
	}

	.above {
		display: grid;
		gap: 0.5rem;
		grid-template-columns: minmax(0, 1fr);
	}

	/* In landscape, chips and keys share one scrolling row, because two rows don't fit. */
	.low {
		padding: 0.25rem 0.5rem;
		border-top: 1px solid var(--line);
		gap: 0.25rem;
	}

	.low .above {
		display: flex;
		overflow-x: auto;
		scrollbar-width: none;
	}

	.low .chips {
		order: 1;
		flex: none;
		margin: 0;
		padding: 0;
		border: 0;
		overflow: visible;
	}

	.low .chips > span {
		display: none;
	}

	.low .keys {
		flex: none;
		margin: 0;
		border: 0;
	}

	.low .cap {
		min-width: 2.75rem;
	}

	.chips {
		display: flex;
		align-items: center;
		gap: 0.5rem;
		margin: 0 -0.75rem;
		padding: 0.5rem 0.75rem 0;
		border-top: 1px solid var(--line);
		overflow-x: auto;
		scrollbar-width: none;
	}

	.chips > span {
		flex: none;
		color: var(--ink-3);
		font-size: 0.75rem;
	}

	.chip {
		flex: none;
		max-width: 20rem;
		min-height: 2.75rem;
		padding: 0 0.75rem;
		border: 1px solid var(--line-2);
		border-radius: 6px;
		background: var(--panel);
		font: 400 0.8125rem/1.3 var(--mono);
		white-space: pre;
	}

	.taken {
		border-color: var(--outline);
		box-shadow: inset 4px 0 0 var(--honey);
	}

	/* Use the full screen width, so that each key is large enough to tap. */
	.keys {
		display: grid;
		grid-auto-columns: minmax(44px, 1fr);
		grid-auto-flow: column;
		margin: 0 -0.75rem;
		border-block: 1px solid var(--line);
		overflow-x: auto;
		scrollbar-width: none;
	}

	.cap {
		min-height: 2.75rem;
		font: 400 0.875rem/1 var(--mono);
		text-align: center;
	}

	.cap + .cap {
		box-shadow: inset 1px 0 var(--line);
	}

	.cap:focus-visible {
		outline-offset: -3px;
	}

	.cap:active,
	.chip:active {
		background: var(--line);
	}

	.line {
		display: grid;
		grid-template-columns: auto 1fr 3.25rem;
		gap: 0.5rem;
	}

	.machine {
		display: flex;
		align-items: center;
		gap: 0.5rem;
		padding: 0 0.625rem;
		border-radius: 6px;
		background: var(--sunk);
		font: 400 0.8125rem/1 var(--mono);
	}

	input {
		min-width: 0;
		height: 46px;
		padding: 0 0.75rem;
		border: 1px solid var(--line-2);
		border-radius: 6px;
		background: var(--term-bg);
		color: var(--term-fg);
		caret-color: var(--ink);
		font: 400 16px/1 var(--mono);
	}

	.button {
		padding: 0;
	}
</style>
