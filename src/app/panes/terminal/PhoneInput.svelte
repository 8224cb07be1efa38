<!-- @component The input area below the terminal on phones: extra keys, and a text field that works with IMEs. -->
<script lang="ts">
	import { untrack } from 'svelte';
	import { isComposing } from '../../ui/dom/keyboard.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useSettings } from '../../settings/settings.svelte.ts';
	import { plainQuotes } from '../../xterm/punctuation.ts';
	import { InputLine } from './input-line.svelte.ts';
	import TerminalKeys from './TerminalKeys.svelte';
	import { tokenOffer } from './token-offer.ts';

	let { session }: { session: Session } = $props();
	const settings = useSettings();
	let t = $derived(settings.t.terminal);
	let terminals = $derived(session.terminals);
	let machine = $derived(terminals.shown);
	let offer = $derived(tokenOffer(session, machine, t));
	let field: HTMLTextAreaElement;

	const line = new InputLine((keys) => terminals.screens.type(machine, keys));
	let atPrompt = $derived(session.preview ? undefined : terminals.lineOf(machine));
	$effect(() => {
		const text = atPrompt?.text;
		untrack(() => line.sync(text));
		// Scroll the field to the end of the line, where the text has changed.
		requestAnimationFrame(() => field && (field.scrollTop = field.scrollHeight));
	});
	// When the page replaces the shell's line (as "Fix it" does), also discard unsent text in the field.
	$effect(() => {
		terminals.onReplace = () => line.discardEdits();
		return () => (terminals.onReplace = undefined);
	});

	$effect(() => {
		terminals.field = field;
		return () => (terminals.field = undefined);
	});

	/** The extra keys appear with the keyboard. They stay until a click has ended, because its target would move. */
	let hasKeys = $state(false);
	function hideKeys({ target }: MouseEvent): void {
		if (document.activeElement !== field && !(target as Element).closest('.input')) hasKeys = false;
	}

	const UP = '\x1b[A';
	const DOWN = '\x1b[B';

	function press(sent: string): void {
		if (sent === '\x03') line.end(sent);
		else if (['\t', UP, DOWN].includes(sent)) line.edit(sent);
		else put(sent);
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

	/** Some on-screen keyboards report Enter only as a line break. */
	function sendOnLineBreak(event: InputEvent): void {
		if (event.inputType !== 'insertLineBreak') return;
		event.preventDefault();
		line.end('\r');
	}
</script>

<svelte:document onclick={hideKeys} />

<div class="input">
	{#if offer}<button class="button small token" onclick={insertToken}>{offer.label}</button>{/if}
	{#if hasKeys}<TerminalKeys onkey={press} />{/if}
	<div class="line">
		<div class="field" data-text={line.text}>
			<textarea
				rows="1"
				placeholder={t.input(machine)}
				onbeforeinput={sendOnLineBreak}
				bind:this={field}
				bind:value={line.text}
				onkeydown={key}
				onfocus={() => (hasKeys = true)}
				oninput={(event) => typed(event instanceof InputEvent && event.isComposing)}
				oncompositionend={() => typed(false)}
				aria-label={t.input(machine)}
				autocapitalize="none"
				autocomplete="off"
				{...{ autocorrect: 'off' }}
				spellcheck="false"
				enterkeyhint="send"></textarea>
		</div>
		{#if !hasKeys && terminals.running(machine)}
			<button class="button" onclick={() => line.end('\x03')}>^C</button>
		{/if}
		<button class="button primary" aria-label={t.send} onclick={() => line.end('\r')}
			><Icon name="chevron-right" /></button
		>
	</div>
</div>

<style>
	.input {
		flex: none;
		background: var(--panel);
	}

	.line {
		display: grid;
		grid-template-columns: minmax(0, 1fr);
		grid-auto-columns: 2.75rem;
		grid-auto-flow: column;
		gap: 0.375rem;
		padding: 0.25rem 0.5rem;
	}

	.field {
		position: relative;
	}

	textarea,
	.field::after {
		box-sizing: border-box;
		padding: 11px 0.5rem;
		border: 1px solid var(--line-2);
		font: 400 16px/20px var(--mono);
		white-space: pre-wrap;
		overflow-wrap: anywhere;
	}

	/* An invisible copy of the text gives the field its height, up to four lines. */
	.field::after {
		content: attr(data-text) ' ';
		display: block;
		max-height: min(104px, 20vh);
		min-height: 44px;
		overflow: hidden;
		visibility: hidden;
	}

	textarea {
		position: absolute;
		width: 100%;
		height: 100%;
		border-radius: 6px;
		background: var(--term-bg);
		color: var(--term-fg);
		caret-color: var(--ink);
		resize: none;
	}

	textarea::placeholder {
		color: var(--ink-3);
		white-space: nowrap;
	}

	.token {
		margin: 0.25rem 0.5rem;
	}

	.line .button {
		padding: 0;
	}
</style>
