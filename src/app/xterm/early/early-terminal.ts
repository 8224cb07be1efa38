import { isComposing } from '../../ui/dom/keyboard.ts';
import { LeaveKeys } from '../leave-keys.ts';
import { keySequence } from './key-sequence.ts';
import { TypedLine } from './typed-line.ts';

/** A keystroke or paste, encoded as xterm.js would send it. */
export interface TypedInput {
	text: string;
	/** The original clipboard text, if this is a paste. */
	pasted?: string;
}

/** The live terminal that takes over from an `EarlyTerminal`. */
export interface HandoverTarget {
	take(typed: TypedInput): void;
	focus(): void;
}

/**
 * A placeholder terminal that accepts typing before xterm.js has loaded. It echoes and buffers keystrokes, then hands
 * them to the live terminal. This code is inlined in the HTML, so it must stay small.
 */
export class EarlyTerminal {
	private readonly input = document.createElement('textarea');
	private readonly line = new TypedLine();
	private readonly leave = new LeaveKeys();
	private typed: TypedInput[] = [];
	private successor: HandoverTarget | undefined;
	/** True between a keydown and its input event, and during IME composition. */
	private isInputPending = false;
	private isOver = false;

	/**
	 * @param screen contains the prompt, then elements for the text before, at and after the cursor
	 * @param label the accessible name
	 * @param remove removes the placeholder from the page
	 */
	constructor(
		readonly screen: HTMLElement,
		readonly machine: string,
		label: string,
		readonly remove: () => void
	) {
		const { input } = this;
		input.setAttribute('aria-label', label);
		input.setAttribute('autocorrect', 'off');
		input.autocapitalize = 'off';
		input.spellcheck = false;
		input.style.resize = 'none';
		input.addEventListener('keydown', (event) => this.press(event));
		input.addEventListener('keyup', () => this.finishInput());
		input.addEventListener('input', (event) => {
			if (!event.isComposing) this.takeText();
		});
		input.addEventListener('compositionstart', () => (this.isInputPending = true));
		input.addEventListener('compositionend', () => this.takeText());
		input.addEventListener('paste', (event) => this.paste(event));
		input.addEventListener('focus', () => this.followCursor());
		screen.append(input);
		screen.addEventListener('click', () => input.focus());
		this.draw();
	}

	get isHandedOver(): boolean {
		return this.successor !== undefined;
	}

	get hasCommand(): boolean {
		return this.line.isRunning && this.line.first.trim() !== '';
	}

	/** The prompt followed by the first typed line. */
	get firstLine(): string {
		return `${this.screen.querySelector('b')!.textContent} ${this.line.first}`.trimEnd();
	}

	/** Removes and returns the input so far. */
	takeTyped(): TypedInput[] {
		return this.typed.splice(0);
	}

	/** Sends buffered and future input to the live terminal, and moves the focus there if the placeholder has it. */
	handOver(successor: HandoverTarget): void {
		this.successor = successor;
		for (const typed of this.takeTyped()) successor.take(typed);
		this.transferFocus();
	}

	/** Removes the placeholder. Call this once the live terminal shows the same text. */
	end(): void {
		this.isOver = true;
		this.transferFocus();
	}

	/** Moves the focus to the live terminal, except during a keystroke or IME composition, whose text would be lost. */
	private transferFocus(): void {
		if (!this.successor || this.isInputPending) return;
		if (document.activeElement === this.input) this.successor.focus();
		if (this.isOver) this.remove();
	}

	private press(event: KeyboardEvent): void {
		if (isComposing(event)) {
			this.isInputPending = true;
			return;
		}
		const { pass, first } = this.leave.press(event.key);
		if (first) this.take({ text: first });
		if (!pass) return;
		const text = keySequence(event);
		if (text === undefined) {
			this.isInputPending = event.key.length === 1 || event.key === 'Dead';
			return;
		}
		event.preventDefault();
		this.take({ text });
		this.transferFocus();
	}

	private takeText(): void {
		const text = this.input.value;
		this.input.value = '';
		if (text) this.take({ text });
		this.finishInput();
	}

	private finishInput(): void {
		if (this.input.value !== '') return;
		this.isInputPending = false;
		this.transferFocus();
	}

	private paste(event: ClipboardEvent): void {
		event.preventDefault();
		const pasted = event.clipboardData?.getData('text/plain') ?? '';
		const text = pasted.replace(/\r?\n/g, '\r');
		// Bracketed paste is only enabled at the prompt, not while a command runs.
		this.take({ text: this.line.isRunning ? text : `\x1b[200~${text}\x1b[201~`, pasted });
	}

	private take(typed: TypedInput): void {
		this.line.take(typed);
		this.draw();
		this.followCursor();
		if (this.successor) this.successor.take(typed);
		else this.typed.push(typed);
	}

	private draw(): void {
		const [before, cursor, after] = this.screen.querySelectorAll<HTMLElement>('span, i');
		const shown = this.line.shown;
		before!.textContent = shown[0];
		cursor!.textContent = shown[1];
		after!.textContent = shown[2];
	}

	/**
	 * Moves the hidden textarea to the cursor, so that IME popups open there. This forces a layout, so it's only called
	 * on focus and input.
	 */
	private followCursor(): void {
		const { offsetLeft, offsetTop } = this.screen.querySelector('i')!;
		this.input.style.translate = `${offsetLeft}px ${offsetTop}px`;
	}
}
