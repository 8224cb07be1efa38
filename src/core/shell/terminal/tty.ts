import { park, Signal, WaitQueue, work, type Process, type ProcGroup, type SignalName } from '../../sim/process.ts';
import type { Scope } from '../../sim/scope.ts';
import type { ReadEnd, WriteEnd } from '../../sim/stream.ts';
import type { TerminalControl } from '../../sim/sys.ts';
import type { TypingObserver } from '../../sim/typing-observer.ts';
import { joinBytes } from '../../sim/utf8.ts';
import { Announcer } from './announcer.ts';
import { cellWidth, graphemes, visibleEcho } from './graphemes.ts';

/** The termios(3) flags that we simulate. */
export interface TtyMode {
	/** True if input is buffered and edited line by line (ICANON). */
	canonical: boolean;
	/** True if typed characters are echoed (ECHO). */
	echo: boolean;
	/** True if Ctrl-C and Ctrl-\ send signals (ISIG). */
	signals: boolean;
	/** True if \n is output as \r\n (OPOST, ONLCR). */
	outputNewline: boolean;
	/** True while a program is asking for a password. That's no flag of termios: line editors turn the echo off, too. */
	isSecret: boolean;
}

const COOKED: TtyMode = { canonical: true, echo: true, signals: true, outputNewline: true, isSecret: false };

/**
 * Maximum output per virtual millisecond. The limit gives the page time to render a flood of output, and the user time
 * to interrupt it.
 */
const CHARACTERS_PER_MS = 256;
/** Writers block while this many characters are waiting to be delivered. */
const BACKLOG = 4096;
/** Number of printed characters that cost one CPU step (see sim/limits/budget.ts). */
const PRINTED_PER_STEP = 8;
/** A program that has polled for input within this time counts as waiting for input. telnet and nc poll every 5 ms. */
const POLLING_MS = 20;

/**
 * A terminal device with a line discipline. It receives keys through `input`, and sends text to `onOutput`. Source:
 * termios(3), tty_ioctl(4), Linux n_tty.
 *
 * Not simulated: Ctrl-Z, flow control, and stopping background jobs that use the terminal.
 */
export class Tty implements TerminalControl {
	columns: number;
	rows: number;
	/** The foreground process group, which receives SIGINT on Ctrl-C. */
	foreground: ProcGroup | undefined;
	readonly announcer: Announcer;
	private mode: TtyMode = COOKED;
	/** The line being typed in canonical mode. */
	private line = '';
	/** Input that is ready to be read. An undefined entry marks end-of-file (Ctrl-D). */
	private readable: (string | undefined)[] = [];
	private readonly arrived = new WaitQueue();
	private readers = 0;
	/** Virtual time of the last non-blocking read. */
	private polledAt = -Infinity;
	/** True while the machine's login shell is waiting at its prompt. */
	isAtPrompt = false;
	private outgoing = '';
	/** The leading bytes of an incomplete UTF-8 character. */
	private partialCharacter = '';
	private readonly drained = new WaitQueue();
	private budget = CHARACTERS_PER_MS;
	private budgetMs = -1;
	private isDelivering = false;
	/** Callbacks to run once all pending output has been delivered. */
	private shownListeners: (() => void)[] = [];
	private readonly resizeListeners = new Set<() => void>();

	constructor(
		private readonly scope: Scope,
		size: { columns: number; rows: number },
		/** Receives the text to display, including ANSI escape sequences. */
		public onOutput: (text: string) => void
	) {
		this.announcer = new Announcer(scope, { show: (text) => this.show(text), isCanonical: () => this.mode.canonical });
		this.columns = size.columns;
		this.rows = size.rows;
	}

	readonly reader: ReadEnd = {
		read: () => this.read(),
		poll: () => {
			this.polledAt = this.scope.sim.now;
			if (this.readable.length === 0) return this.scope.isEnded ? undefined : '';
			return this.take();
		},
		close: () => {}
	};

	readonly writer: WriteEnd = {
		write: (text) => this.write(text),
		close: () => {}
	};

	/** Handles typed or pasted input from xterm.js. */
	input(text: string): void {
		if (this.scope.isEnded) return;
		if (!this.mode.canonical && !this.mode.signals) {
			if (text !== '') this.makeReadable(text);
			return;
		}
		for (const character of graphemes(text)) this.type(character);
	}

	resize(columns: number, rows: number): void {
		if (columns === this.columns && rows === this.rows) return;
		this.columns = columns;
		this.rows = rows;
		for (const listener of [...this.resizeListeners]) listener();
	}

	onResize(listener: () => void): () => void {
		this.resizeListeners.add(listener);
		return () => this.resizeListeners.delete(listener);
	}

	/** Output that has been written, but not yet delivered. */
	get pendingOutput(): string {
		return this.outgoing;
	}

	/** Calls `listener` once all pending output has been delivered, or immediately if the terminal has closed. */
	whenShown(listener: () => void): void {
		if (this.outgoing === '' || this.scope.isEnded) listener();
		else this.shownListeners.push(listener);
	}

	setRaw(): () => void {
		return this.setMode({ canonical: false, echo: false, signals: false, outputNewline: false });
	}

	setNoEcho(): () => void {
		return this.setMode({ echo: false, isSecret: true });
	}

	/** Changes mode flags, and returns a function that restores the previous mode. */
	setMode(change: Partial<TtyMode>): () => void {
		const before = this.mode;
		this.mode = { ...before, ...change };
		if (before.canonical && !this.mode.canonical && this.line !== '') {
			this.endLine(this.line);
		}
		if (!before.canonical && this.mode.canonical) this.reprocessInput();
		let restored = false;
		return () => {
			if (restored) return;
			restored = true;
			this.setMode(before);
		};
	}

	/** Outputs text without blocking. Used for echo and by the line editor. */
	show(text: string): void {
		const whole = joinBytes(this.partialCharacter + text);
		// Hold back an incomplete UTF-8 character until its remaining bytes arrive.
		this.partialCharacter = /[\udcc2-\udcf4][\udc80-\udcbf]{0,2}$/u.exec(whole.slice(-4))?.[0] ?? '';
		const shown = this.announcer.processOutput(whole.slice(0, whole.length - this.partialCharacter.length));
		this.outgoing += this.mode.outputNewline ? shown.replace(/\r?\n/g, '\r\n') : shown;
		this.deliver();
	}

	/** Processes type-ahead like normal input, but without echoing it. */
	typeAhead(text: string): void {
		const { mode } = this;
		this.mode = { ...mode, echo: false };
		this.input(text);
		this.mode = mode;
	}

	/** Passes unread input through the line discipline again, after a switch to canonical mode. */
	private reprocessInput(): void {
		const typed = this.readable.join('');
		this.readable = [];
		this.observer?.read(this, typed, { canonical: false, isSecret: false });
		this.typeAhead(typed);
	}

	private type(character: string): void {
		const { canonical, echo, signals } = this.mode;
		if (signals && character === '\x03') return this.interrupt('SIGINT', '^C');
		if (signals && character === '\x1c') return this.interrupt('SIGQUIT', '^\\');
		if (!canonical) {
			if (echo) this.show(echoOf(character));
			this.makeReadable(character === '\r' ? '\n' : character);
			return;
		}
		switch (character) {
			case '\r':
			case '\n':
			case '\r\n':
				if (echo) this.show('\n');
				return this.endLine(this.line + '\n');
			case '\x04':
				return this.endLine(this.line === '' ? undefined : this.line);
			case '\x7f':
			case '\b':
				return this.erase(1);
			case '\x17': {
				const kept = this.line.replace(/(?<!\S)\S+\s*$/, '');
				return this.erase(graphemes(this.line).length - graphemes(kept).length, 'ctrl-w');
			}
			case '\x15':
				return this.erase(graphemes(this.line).length);
			case '\x1a':
				return;
			default:
				this.line += character;
				this.report(character, '');
				if (echo) this.show(echoOf(character));
		}
	}

	private endLine(text: string | undefined): void {
		this.observer?.entered(this);
		this.line = '';
		this.makeReadable(text);
	}

	private erase(count: number, key = 'backspace'): void {
		const characters = graphemes(this.line);
		for (let i = 0; i < count; i++) {
			const last = characters.pop();
			if (last === undefined) break;
			if (this.mode.echo) this.show('\b \b'.repeat(cellWidth(visibleEcho(last))));
		}
		this.line = characters.join('');
		this.report('', key);
	}

	get observer(): TypingObserver | undefined {
		return this.scope.sim.typingObserver;
	}

	private report(typed: string, key: string): void {
		const { line: text, mode } = this;
		this.observer?.edited(this, {
			purpose: { kind: 'line', isSecret: mode.isSecret },
			text,
			cursor: text.length,
			typed,
			key
		});
	}

	/** Discards pending input and output, then signals the foreground job, like Linux's n_tty without NOFLSH. */
	private interrupt(signal: SignalName, echo: string): void {
		this.line = '';
		this.readable = [];
		this.report('', 'ctrl-c');
		this.outgoing = '';
		this.drained.notifyAll();
		if (this.mode.echo) this.show(echo);
		this.foreground?.kill(signal);
	}

	private makeReadable(text: string | undefined): void {
		this.readable.push(text);
		this.arrived.notifyAll();
	}

	/** True if a program, rather than the shell prompt, is waiting for input. */
	get isRead(): boolean {
		const isPolled = this.scope.sim.now - this.polledAt <= POLLING_MS;
		return (this.readers > 0 || isPolled) && !this.isAtPrompt;
	}

	private *read(): Process<string | undefined> {
		this.readers++;
		try {
			// Keep the trace cause while a program waits for input, so that its later events are still attributed to its
			// command.
			while (this.readable.length === 0) yield* park(this.arrived, undefined, !this.isAtPrompt);
		} finally {
			this.readers--;
		}
		return this.take();
	}

	private take(): string | undefined {
		const text = this.mode.canonical ? this.readable.shift() : this.readable.splice(0).join('');
		this.observer?.read(this, text ?? '', this.mode);
		return text;
	}

	private *write(text: string): Process<void> {
		if (this.scope.isEnded) throw new Signal('SIGHUP');
		for (let rest = text; rest !== '';) {
			while (this.outgoing.length >= BACKLOG) yield* park(this.drained);
			const space = Math.max(1, BACKLOG - this.outgoing.length);
			const cut = cutAt(rest, space);
			this.show(rest.slice(0, cut));
			rest = rest.slice(cut);
			yield* work(cut / PRINTED_PER_STEP);
		}
	}

	private deliver(): void {
		if (this.isDelivering) return;
		const now = this.scope.sim.now;
		if (this.budgetMs !== now) {
			this.budgetMs = now;
			this.budget = CHARACTERS_PER_MS;
		}
		if (this.budget > 0 && this.outgoing !== '') {
			const cut = cutAt(this.outgoing, this.budget);
			const text = this.outgoing.slice(0, cut);
			this.outgoing = this.outgoing.slice(cut);
			this.budget -= cut;
			this.onOutput(text);
		}
		if (this.outgoing.length < BACKLOG) this.drained.notifyAll();
		if (this.outgoing === '') {
			const listeners = this.shownListeners;
			this.shownListeners = [];
			for (const listener of listeners) listener();
			return;
		}
		this.isDelivering = true;
		this.scope.after(1, () => {
			this.isDelivering = false;
			this.deliver();
		});
	}
}

/** Returns where to split `text`: at `limit`, or slightly later to avoid splitting an escape sequence or character. */
function cutAt(text: string, limit: number): number {
	if (text.length <= limit) return text.length;
	let cut = limit;
	const escape = text.lastIndexOf('\x1b', cut - 1);
	if (escape >= 0 && cut - escape < 32) {
		const sequence = /^\x1b(?:\[[0-9;?]*[@-~]|\][^\x07]*\x07|[^[\]])/.exec(text.slice(escape, escape + 64));
		if (sequence) cut = Math.max(cut, escape + sequence[0].length);
	}
	const code = text.charCodeAt(cut - 1);
	if ((code >= 0xd800 && code < 0xdc00) || (code === 13 && text.charCodeAt(cut) === 10)) cut++;
	return cut;
}

/** Returns the echo for a character. Control characters appear as ^X, as with ECHOCTL. */
function echoOf(character: string): string {
	return character === '\t' || character === '\n' ? character : visibleEcho(character);
}
