<!-- @component Under a phone's terminal: the step's commands as chips, the keys a phone lacks, and an input row of our own (IME-safe). -->
<script lang="ts">
	import { markOfMachine } from '../../core/view/machine-mark.ts';
	import Icon from '../icons/Icon.svelte';
	import MachineGlyph from '../icons/MachineGlyph.svelte';
	import type { Session } from '../session/session.svelte.ts';
	import { openBlocks } from '../course/open-blocks.ts';
	import { useApp } from '../state/app-state.svelte.ts';
	import type { Token } from '../screens/carried.ts';
	import { plainQuotes } from '../screens/punctuation.ts';

	interface Props {
		session: Session;
		/** What another terminal has printed for this one. */
		token: Token | undefined;
		/** What the button says that inserts it. */
		insertText: string | undefined;
	}

	let { session, token, insertText }: Props = $props();
	const { settings, router, walk } = useApp();
	let t = $derived(settings.t.terminal);
	let text = $state('');
	let field: HTMLInputElement;

	let mark = $derived.by(() => {
		void session.facts.version;
		return markOfMachine(session.facts.cluster, session.terminals.shown, session.shapeOf(session.terminals.shown));
	});
	let chips = $derived.by(() => {
		const step = router.route.page === 'lesson' ? walk.lesson?.steps[walk.step] : undefined;
		if (!step || step.challenge) return [];
		return openBlocks(step, session.notes.answers).flatMap((block) =>
			block.type === 'command' ? [block.command] : []
		);
	});

	/** Keys that act on the shell's line get what stands in the field first. */
	const KEYS = [
		{ label: 'Tab', send: '\t' },
		{ label: '↑', send: '\x1b[A' },
		{ label: '|', put: '|' },
		{ label: '-', put: '-' },
		{ label: '=', put: '=' },
		{ label: '/', put: '/' },
		{ label: '^C', send: '\x03' }
	] as const;

	export function focus(): void {
		field.focus();
	}

	function send(ending: string): void {
		session.terminals.screens.type(session.terminals.shown, text + ending);
		text = '';
	}

	function put(sign: string): void {
		const at = field.selectionStart ?? text.length;
		text = text.slice(0, at) + sign + text.slice(field.selectionEnd ?? at);
		field.focus();
		requestAnimationFrame(() => field.setSelectionRange(at + 1, at + 1));
	}

	function insertToken(): void {
		if (token) text = text === '' ? token.text : text + token.token;
		field.focus();
	}

	function take(node: string, command: string): void {
		session.terminals.show(node);
		text = command;
		field.focus();
	}

	function key(event: KeyboardEvent): void {
		// While an IME composes, Enter ends the composition.
		if (event.key !== 'Enter' || event.isComposing) return;
		event.preventDefault();
		send('\r');
	}
</script>

<div class="input" class:low={settings.layout === 'landscape'}>
	<div class="above">
		{#if chips.length > 0 || token}
			<div class="chips">
				{#if token}<button class="chip" onclick={insertToken}>{insertText}</button>{/if}
				{#if chips.length > 0}<span>{t.fromStep}</span>{/if}
				{#each chips as { node, text: command }, i (i)}
					<button class="chip" class:taken={text === command} onclick={() => take(node, command)}>{command}</button>
				{/each}
			</div>
		{/if}
		<div class="keys">
			{#each KEYS as item (item.label)}
				<button class="cap" onclick={() => ('send' in item ? send(item.send) : put(item.put))}>{item.label}</button>
			{/each}
		</div>
	</div>
	<div class="line">
		<span class="machine"><MachineGlyph {mark} size={15} />{session.terminals.shown}</span>
		<input
			bind:this={field}
			bind:value={text}
			onkeydown={key}
			oninput={(event) => {
				// Phones replace straight quotes and two hyphens while one types.
				if (!(event instanceof InputEvent && event.isComposing)) text = plainQuotes(text);
			}}
			aria-label={t.input(session.terminals.shown)}
			autocapitalize="none"
			autocomplete="off"
			autocorrect="off"
			spellcheck="false"
			enterkeyhint="send"
		/>
		<button class="button primary" aria-label={t.send} onclick={() => send('\r')}><Icon name="chevron-right" /></button>
	</div>
</div>

<style>
	.input {
		display: grid;
		gap: 0.5rem;
		flex: none;
		padding: 0.5rem 0.75rem;
		border-top: 1px solid var(--line);
		background: var(--panel);
	}

	.above {
		display: grid;
		gap: 0.5rem;
		grid-template-columns: minmax(0, 1fr);
	}

	/* One row of what is above the field, scrolled sideways: a low screen has no room for two. */
	.low {
		padding: 0.25rem 0.5rem;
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
		overflow: visible;
	}

	.low .chips > span {
		display: none;
	}

	.low .keys {
		display: flex;
		flex: none;
	}

	.low .cap {
		min-width: 2.75rem;
	}

	.chips {
		display: flex;
		align-items: center;
		gap: 0.5rem;
		margin: 0 -0.75rem;
		padding: 0 0.75rem;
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

	.keys {
		display: grid;
		grid-template-columns: repeat(6, 1fr) 0.25rem 1fr;
		gap: 0.375rem;
	}

	.cap {
		min-height: 2.75rem;
		border: 1px solid var(--line-2);
		border-radius: 6px;
		background: var(--panel);
		font: 400 0.8125rem/1 var(--mono);
		text-align: center;
	}

	.cap:last-child {
		grid-column: 8;
	}

	/* Seven keys of 44 leave no room for more than a hair between them. */
	@media (max-width: 389.98px) {
		.keys {
			grid-template-columns: repeat(7, 1fr);
			gap: 0.1875rem;
		}

		.cap:last-child {
			grid-column: auto;
		}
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
