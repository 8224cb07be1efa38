/**
 * Receives what becomes of the user's keystrokes in terminals, at prompts and in nano. `core/cleaning` uses it to find the
 * keys that typed a password. It never affects the simulation.
 */
export interface TypingObserver {
	/** Called when an editor has handled a key. `editor` only serves to tell editors apart. */
	edited(editor: object, edit: ObservedEdit): void;
	/** Called when an editor hands its text on, because the user has pressed Enter or saved a file. */
	entered(editor: object): void;
	/** Called when a program has taken input from a terminal. */
	read(terminal: object, text: string, mode: { canonical: boolean; isSecret: boolean }): void;
}

export interface ObservedEdit {
	purpose: Purpose;
	/** The editor's text and cursor after the key. */
	text: string;
	cursor: number;
	/** The characters that the key has inserted before the cursor, or ''. */
	typed: string;
	/** The name of any other key, such as 'ctrl-w', or ''. */
	key: string;
	/** True if the text has just come from the history. */
	isRecalled?: boolean;
	/** The editor whose text was searched for, and is now at the cursor. */
	search?: object | undefined;
}

/** What an editor's text is for. */
export type Purpose =
	| { kind: 'command'; terminal: object; isContinued: boolean }
	| { kind: 'search' }
	/** A line that the terminal collects for whichever program reads it. */
	| { kind: 'line'; isSecret: boolean }
	| { kind: 'file'; path: string };
