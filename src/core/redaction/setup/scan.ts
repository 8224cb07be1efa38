import { alignedPieces, type Hidden } from '../hidden.ts';
import { SECRET_NAME } from '../picture-redactor.ts';
import { STAND_IN, type Excerpt } from './excerpt.ts';
import { PLACEHOLDERS, SetupRedactor } from './setup-redactor.ts';

/** A hidden value at its place in a file or a command. */
export interface Found extends Hidden {
	excerpt: Excerpt;
	/** True if its name or its use says that it's a password. Other values are hidden too, so this never shows one. */
	isPassword: boolean;
	/** True if it stands in a comment, so that no program reads it. */
	isInComment?: boolean;
}

export interface Comment {
	/** The comment with its `#` or `;`. */
	excerpt: Excerpt;
	/** True for a setting that's commented out. In free text, any word could be a password that we haven't found. */
	isChecked: boolean;
}

/** What files and commands tell about each other. Each scan adds to it, so scan everything twice. */
export class Knowledge {
	/** The names of the swarm's objects. */
	readonly names = new Set<string>();
	/** The node labels that constraints use. */
	readonly placementKeys = new Set<string>();
	/** The variables that are set somewhere. Any other `$word` may be a part of a password. */
	readonly variables = new Set<string>();
	/** The variables that are used in place of a hidden value. */
	readonly hiddenVariables = new Set<string>();
	/** The shell's functions and aliases, each with the words that it stands for. A function has none. */
	readonly definitions = new Map<string, readonly string[]>();
	/** The base names of the files that secrets and logins are read from. */
	readonly secretFiles = new Set<string>();
	readonly redactor = new SetupRedactor(this.names, this.placementKeys);

	/** @param before the text before the variable's `$` in its word */
	isVariable(name: string, before: string): boolean {
		return this.variables.has(name) || (/^(?:[A-Z_][A-Z\d_]*|\W|\d)$/.test(name) && !/[^\W_]$/.test(before));
	}
}

export const baseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

/** Returns true if the text before a value says that it's a password. A number after `-p` is a port. */
const namesPassword = (label: string, value: string): boolean =>
	SECRET_NAME.test(label) || /:\/\/.*:$/.test(label) || (/^-[pa]$/.test(label) && !/^[\d:]+$/.test(value));

/** Collects the hidden values of one file or command. */
export class Scan {
	readonly found: Found[] = [];
	readonly comments: Comment[] = [];
	/** What a script prints, searches for or compares. It isn't hidden, but can repeat a value that is. */
	readonly freeTexts: Excerpt[] = [];
	/** False if a part of the text couldn't be parsed. */
	isChecked = true;

	constructor(readonly known: Knowledge) {}

	setting(name: string, value: Excerpt, label = `${name}=`): void {
		this.redacted(value, this.known.redactor.value(name, value.text), label);
	}

	/** Checks a variable for a value to hide. It's written as `NAME=value`, or as a bare name. */
	pair(pair: Excerpt): void {
		this.known.variables.add(pair.text.split('=')[0]!);
		this.redacted(pair, this.known.redactor.pair(pair.text), '');
	}

	/** Hides the parts of a value that are gaps in `shown`. */
	redacted(value: Excerpt, shown: string, label: string): void {
		let at = 0;
		for (const piece of alignedPieces(value.text, shown, label)) {
			const { length } = typeof piece === 'string' ? piece : piece.value;
			if (typeof piece !== 'string') this.hide(value.slice(at, at + length), piece.label);
			at += length;
		}
	}

	/** Hides a whole value, except for its variables and substitutions. */
	hide(whole: Excerpt, label: string, isPassword = namesPassword(label, whole.text)): void {
		if (PLACEHOLDERS.test(whole.text)) return;
		const standIns = [...whole.text.matchAll(STAND_IN)].filter(({ index }) => !whole.places[index]);
		const add = (excerpt: Excerpt): void => {
			if (standIns.length > 0 ? /[\p{L}\p{N}]/u.test(excerpt.text) : excerpt.text !== '')
				this.found.push({ value: excerpt.text, label: label.replace(STAND_IN, '$$$1'), excerpt, isPassword });
		};
		let at = 0;
		for (const { 0: text, 1: variable, index } of standIns) {
			this.known.hiddenVariables.add(variable!);
			add(whole.slice(at, index));
			at = index + text.length;
		}
		add(whole.slice(at));
	}
}
