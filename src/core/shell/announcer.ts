import { inNoteColour } from '../sim/notes.ts';
import type { Scope } from '../sim/scope.ts';

/** How long a program must have left the cursor alone before it's taken to print line by line. */
const CALM_MS = 1500;
const MOVES_CURSOR = /\x1b\[[\d;]*[AFH]/;
const SEQUENCES = /\x1b\[[\d;?]*[A-Za-z]/g;
/** Enough of a text to find its last character behind such sequences. */
const TAIL = 64;
/** With h or l after it, programs such as nano and watch enter and leave a screen of their own. */
const OTHER_SCREEN = '\x1b[?1049';

/** What an announcer needs of its terminal. */
interface Screen {
	show(text: string): void;
	/** No program has taken over the keys, as `docker exec -it` does. */
	isCanonical(): boolean;
}

/**
 * Puts lines that no program has printed on a terminal, where they don't get in the way: above the prompt, or between two lines
 * of a command that doesn't draw.
 */
export class Announcer {
	/** Set by the line editor while it's reading: shows text above the line. */
	abovePrompt: ((text: string) => void) | undefined;
	private waiting = '';
	private isAtLineStart = true;
	private isOtherScreen = false;
	private hasMoved = false;
	private isWatching = false;

	constructor(
		private readonly scope: Scope,
		private readonly screen: Screen
	) {}

	announce(line: string): void {
		this.waiting += `${inNoteColour(line)}\r\n`;
		if (this.abovePrompt) this.abovePrompt(this.take());
		else this.watch();
	}

	/** Learns what the terminal shows. @returns the same; a container's terminal gets what's waiting after its last whole line */
	pass(text: string): string {
		const last = text.slice(-TAIL).replace(SEQUENCES, '').at(-1);
		if (last !== undefined) this.isAtLineStart = last === '\n' || last === '\r';
		if (this.isWatching) this.hasMoved ||= MOVES_CURSOR.test(text);
		const switched = text.lastIndexOf(OTHER_SCREEN);
		if (switched >= 0) this.isOtherScreen = text[switched + OTHER_SCREEN.length] === 'h';
		if (this.waiting === '' || this.isOtherScreen || this.screen.isCanonical()) return text;
		const end = text.lastIndexOf('\n') + 1;
		return end === 0 ? text : text.slice(0, end) + this.take() + text.slice(end);
	}

	/** Shows what's waiting, on a line of its own. */
	flush(): void {
		if (this.waiting !== '') this.screen.show(`${this.isAtLineStart ? '' : '\r\n'}${this.take()}`);
	}

	private take(): string {
		const text = this.waiting;
		this.waiting = '';
		return text;
	}

	private watch(): void {
		if (this.isWatching) return;
		this.isWatching = true;
		this.hasMoved = false;
		this.scope.after(CALM_MS, () => {
			this.isWatching = false;
			if (this.isAtLineStart && !this.hasMoved && !this.isOtherScreen) this.flush();
			else if (this.waiting !== '') this.watch();
		});
	}
}
