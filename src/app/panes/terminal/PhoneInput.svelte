<!-- @component The input area below the terminal on phones: chips, and a text field that works with IMEs. -->
<script lang="ts">
	import { getAbortSignal, tick, untrack } from 'svelte';
	import type { Chip } from '../../../core/world/chips.ts';
	import { declineFocus } from '../../ui/dom/decline-focus.ts';
	import { isComposing } from '../../ui/dom/keyboard.ts';
	import Icon from '../../ui/icons/Icon.svelte';
	import type { Session } from '../../simulation/session/session.svelte.ts';
	import { useApp } from '../../state/app-state.svelte.ts';
	import { plainQuotes } from '../../xterm/punctuation.ts';
	import { InputLine } from './input-line.svelte.ts';
	import Chips, { type ChipButton } from './Chips.svelte';
	import { neighbourOf, ownCommands } from './own-history.ts';
	import { DOWN, SIGNS, UP } from './extra-keys.ts';
	import { shownCommands } from './shown-commands.ts';
	import { tokenOffer } from './token-offer.ts';

	let { session }: { session: Session } = $props();
	const { settings, lessonNav } = useApp();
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
		// This component is loaded on demand. Until it's there, the terminal gets the focus that is meant for the field.
		if (document.activeElement?.closest('.xterm')) field.focus();
		return () => (terminals.field = undefined);
	});

	/** True if a program reads the input, or the shell waits for the rest of a command. */
	let isForProgram = $derived(terminals.reader(machine) !== undefined || atPrompt?.isCommand === false);
	let isRunning = $derived(terminals.running(machine) !== undefined);
	const historyOf = (name?: string): string[] =>
		ownCommands(session.facts.cluster.commands, terminals.fromButtons, name);

	/** The length of the text after the caret. Without the focus, chips add to the end of the line. */
	let tail = $state(0);
	let before = $derived(line.text.slice(0, Math.max(0, line.text.length - tail)));
	function followCaret(): void {
		tail = field?.matches(':focus') ? field.value.length - field.selectionEnd : 0;
	}

	/** Replaces the text before the caret, without opening or closing the keyboard. */
	function setBefore(text: string): void {
		line.text = text + line.text.slice(before.length);
		terminals.checkPunctuation(machine, line.text);
		void tick().then(() => {
			if (field?.matches(':focus')) field.setSelectionRange(text.length, text.length);
			if (field && tail === 0) field.scrollTop = field.scrollHeight;
		});
	}

	/** The chips that the worker last suggested, and their line. `words` is missing on a real swarm, or after a failure. */
	let answer = $state.raw<{ line: string; words?: Chip[] }>({ line: '', ...(lessonNav.isSimulated && { words: [] }) });
	/** Changes with whatever the words are made from, but not with every heartbeat. */
	let clusterStamp = $derived.by(() => {
		const { cluster } = session.facts;
		return `${cluster.bestStore()?.index} ${cluster.commands.length} ${cluster.machines.get(machine)?.power}`;
	});
	/** What the step shows, as one text, so that the chips are only asked for again when it changes. */
	let shown = $derived(lessonNav.lesson && lessonNav.session ? shownCommands(lessonNav.guide.open).join('\n') : '');
	$effect(() => {
		void [clusterStamp, isRunning];
		if (!lessonNav.isSimulated || session.phase !== 'live' || session.stopped || isForProgram) return;
		const request = { machine, line: before, earlier: untrack(historyOf), shown: shown.split('\n') };
		const signal = getAbortSignal();
		const asked = session.call('chips', request).then(
			(words) => signal.aborted || (answer = { line: request.line, words }),
			(error: unknown) => {
				// A failure is reported once, and not again with every key.
				if (signal.aborted || !answer.words) return;
				answer = { line: request.line };
				throw error;
			}
		);
		session.unawaited(asked);
	});

	let showsSigns = $state(false);
	const put = (text: string): ChipButton => ({ label: text, press: () => setBefore(before + text) });
	let space = $derived({ ...put(' '), label: t.space, isOffer: true });
	let chips = $derived.by((): ChipButton[] => {
		const token = offer ? [{ label: offer.label, isOffer: true, press: insertToken }] : [];
		const later = { label: '↓', name: t.later, press: () => recall(1) };
		const keys = [
			{ label: 'Tab', press: () => line.edit('\t') },
			{ label: '^C', press: () => line.end('\x03') }
		];
		const signs = [...SIGNS, ...'.0123456789'].map(put);
		if (showsSigns) return [...signs, space, ...keys];
		if (isForProgram || !answer.words) return [...token, ...keys, later, put('y'), put('n'), ...signs, space];
		const words = answer.words.map(({ label, line: text }) => ({ label, press: () => setBefore(text) }));
		const isRecalled = recalled !== '' && recalled === line.text;
		const isInWord = /\S$/.test(answer.line) && !isRecalled;
		// A space would only be in the way where a value has to follow.
		const next = isInWord && !/[=,:/]$/.test(answer.line) ? [space] : [];
		const rest = [...(isRecalled ? [later, space] : next), ...words];
		return /^$|token\W+$/.test(before) ? [...token, ...rest] : [...rest, ...token];
	});

	let recalled = $state('');
	/**
	 * Shows an earlier or later command. The shell's own history also has what the diagram's buttons have typed, and
	 * recordings rely on that, so the command is inserted as text.
	 */
	function recall(step: -1 | 1): void {
		const history = historyOf(machine);
		if (isForProgram || history.length === 0) return line.edit(step < 0 ? UP : DOWN);
		tail = 0;
		recalled = neighbourOf(history, line.text, step);
		setBefore(recalled);
	}

	function deleteWord(): void {
		setBefore(before.slice(0, before.trimEnd().lastIndexOf(' ') + 1));
	}

	function run(): void {
		terminals.fromButtons.delete(line.text.trim());
		showsSigns = false;
		line.end('\r');
	}

	function insertToken(): void {
		if (offer) setBefore(before === '' ? offer.token.text : `${before}${offer.token.token} `);
	}

	function typed(isUnfinished: boolean): void {
		followCaret();
		terminals.screens.showCursor(machine);
		if (isUnfinished) return;
		// Undo the smart quotes and dashes that phones substitute during typing.
		line.text = plainQuotes(field.value);
		terminals.checkPunctuation(machine, line.text);
	}

	function key(event: KeyboardEvent): void {
		// During IME composition, Enter and the arrow keys control the candidate list.
		if (isComposing(event)) return;
		if (event.key === 'Enter') run();
		else if (event.key === 'ArrowUp' || event.key === 'ArrowDown') recall(event.key === 'ArrowUp' ? -1 : 1);
		else return;
		event.preventDefault();
	}

	/** Some on-screen keyboards report Enter only as a line break. */
	function sendOnLineBreak(event: InputEvent): void {
		if (event.inputType !== 'insertLineBreak') return;
		event.preventDefault();
		run();
	}
</script>

<svelte:document onselectionchange={followCaret} />

<div class="input">
	<Chips {chips} line={answer.line} bind:showsSigns ondelete={deleteWord} />
	<div class="line">
		<button class="button" aria-label={t.earlier} onmousedown={declineFocus} onclick={() => recall(-1)}>↑</button>
		<div class="field" data-text={line.text}>
			<textarea
				rows="1"
				placeholder={t.input(machine)}
				onbeforeinput={sendOnLineBreak}
				bind:this={field}
				bind:value={line.text}
				onkeydown={key}
				onblur={() => (tail = 0)}
				oninput={(event) => typed(event instanceof InputEvent && event.isComposing)}
				oncompositionend={() => typed(false)}
				aria-label={t.input(machine)}
				autocapitalize="none"
				autocomplete="off"
				{...{ autocorrect: 'off' }}
				spellcheck="false"
				enterkeyhint="send"></textarea>
		</div>
		{#if isRunning}
			<button class="button" onclick={() => line.end('\x03')}>^C</button>
		{/if}
		<button class="button primary" aria-label={t.send} onclick={run}><Icon name="chevron-right" /></button>
	</div>
</div>

<style>
	.input {
		flex: none;
		background: var(--panel);
	}

	.line {
		display: grid;
		grid-template-columns: 2.75rem minmax(0, 1fr);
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

	/* An invisible copy of the text gives the field its height, up to a tenth of the screen. */
	.field::after {
		content: attr(data-text) ' ';
		display: block;
		max-height: min(104px, 10vh);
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

	.line .button {
		padding: 0;
	}
</style>
