import { LeaveKeys } from '../leave-keys.ts';
import { keySequence } from './key-sequence.ts';
import { TypedLine } from './typed-line.ts';

/** What somebody typed, as xterm sends it. */
export interface Typed {
	text: string;
	/** As it was copied, if it was pasted. */
	pasted?: string;
}

/** Where the keys go when the live terminal is there. */
export interface Successor {
	take(typed: Typed): void;
	focus(): void;
}

/**
 * The first prompt, as HTML, takes keys before the live terminal has loaded. It shows what's typed as the shell will, and
 * hands every key over in the end. It comes with the page (build/early-script.ts), so it must be small and can't import
 * anything large.
 */
export class EarlyTerminal {
	private readonly input = document.createElement('textarea');
	private readonly line = new TypedLine();
	private readonly leave = new LeaveKeys();
	private typed: Typed[] = [];
	private successor: Successor | undefined;
	/** A key was pressed, and its text hasn't come yet. */
	private isHalfTyped = false;
	private isOver = false;

	/**
	 * @param screen has the prompt, and after it the elements for the text before, at and after the cursor
	 * @param label for screen readers
	 * @param remove takes it out of the page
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
		input.addEventListener('keyup', () => this.textCame());
		input.addEventListener('input', (event) => {
			if (!event.isComposing) this.takeText();
		});
		input.addEventListener('compositionstart', () => (this.isHalfTyped = true));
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

	/** The prompt, and the first line after it. */
	get firstLine(): string {
		return `${this.screen.querySelector('b')!.textContent} ${this.line.first}`.trimEnd();
	}

	/** Everything typed so far, and from now on each key at once. The focus follows, if it's here. */
	handOver(successor: Successor): void {
		this.successor = successor;
		for (const typed of this.typed.splice(0)) successor.take(typed);
		this.leaveFocus();
	}

	/** The live terminal shows the same. */
	end(): void {
		this.isOver = true;
		this.leaveFocus();
	}

	/** Not between a key and its text, nor while an input method composes: either would get lost. */
	private leaveFocus(): void {
		if (!this.successor || this.isHalfTyped) return;
		if (document.activeElement === this.input) this.successor.focus();
		if (this.isOver) this.remove();
	}

	private press(event: KeyboardEvent): void {
		if (event.isComposing || event.keyCode === 229) {
			this.isHalfTyped = true;
			return;
		}
		const { pass, first } = this.leave.press(event.key);
		if (first) this.take({ text: first });
		if (!pass) return;
		const text = keySequence(event);
		if (text === undefined) {
			this.isHalfTyped = event.key.length === 1 || event.key === 'Dead';
			return;
		}
		event.preventDefault();
		this.take({ text });
		this.leaveFocus();
	}

	private takeText(): void {
		const text = this.input.value;
		this.input.value = '';
		if (text) this.take({ text });
		this.textCame();
	}

	private textCame(): void {
		if (this.input.value !== '') return;
		this.isHalfTyped = false;
		this.leaveFocus();
	}

	private paste(event: ClipboardEvent): void {
		event.preventDefault();
		const pasted = event.clipboardData?.getData('text/plain') ?? '';
		const text = pasted.replace(/\r?\n/g, '\r');
		// While a command runs, nothing has told the terminal to mark what's pasted.
		this.take({ text: this.line.isRunning ? text : `\x1b[200~${text}\x1b[201~`, pasted });
	}

	private take(typed: Typed): void {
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

	/** Input methods open their list where the field is. This lays out the page, so it waits until somebody wants to type. */
	private followCursor(): void {
		const { offsetLeft, offsetTop } = this.screen.querySelector('i')!;
		this.input.style.translate = `${offsetLeft}px ${offsetTop}px`;
	}
}
