/** An address in a sed script, which selects the lines that a command applies to. */
import type { Regex } from '../../formats/regex/regex.ts';

export type Address =
	| { readonly kind: 'line'; readonly line: number }
	/** `first~step`: every `step`th line, starting at line `first`. */
	| { readonly kind: 'step'; readonly first: number; readonly step: number }
	| { readonly kind: 'last' }
	/** `/regex/`. An undefined regex (`//`) reuses the most recent one. */
	| { readonly kind: 'regex'; readonly regex: Regex | undefined };

export type RangeEnd =
	| Address
	/** `addr,+N`: the range includes the next N lines. */
	| { readonly kind: 'more'; readonly count: number }
	/** `addr,~N`: the range ends at the next line number that is a multiple of N. */
	| { readonly kind: 'multiple'; readonly of: number };

export interface Substitution {
	readonly regex: Regex | undefined;
	readonly replacement: readonly ReplacementPart[];
	readonly isGlobal: boolean;
	/** The 1-based number of the first match to replace. */
	readonly from: number;
	readonly prints: boolean;
	readonly file: string | undefined;
}

/** Part of a replacement: literal text, a capture group's number, or a case conversion such as `\U`. */
export type ReplacementPart = string | number | { readonly letters: string };

export interface Command {
	readonly from: Address | undefined;
	readonly to: RangeEnd | undefined;
	readonly isNegated: boolean;
	/** True for `0,/re/`, a range that can already end on the first line. */
	readonly beginsAtZero: boolean;
	readonly name: string;
	/** The command's argument: the text for `a`, `i` and `c`, a label, or a file name. */
	readonly text: string;
	/** The exit code for `q` and `Q`, or the line width for `l`. */
	readonly number: number | undefined;
	readonly substitution?: Substitution;
	/** The character mapping of the `y` command. */
	readonly letters?: ReadonlyMap<string, string>;
	/** Index of the command to jump to: the label of a branch, or the end of a `{` block. */
	target: number;
}
