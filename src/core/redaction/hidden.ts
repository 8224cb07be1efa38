import { escapeRegExp } from '../formats/regex/escape.ts';
import { GAP } from './picture-redactor.ts';

/** A value that a picture or a download hides. */
export interface Hidden {
	/** The value without its quotes. */
	value: string;
	/** The text that tells the value's purpose, such as `DB_PASSWORD=` or `-p`. It can be empty. */
	label: string;
}

/** Words with more hidden parts are hidden as a whole. */
const MAX_GAPS = 3;

/** Matches password hashes, also with the doubled `$` of a stack file. */
export const HASH = /\$\$?(?:2[aby]|apr1|[156])\$[\w$./]{20,}|\{SHA\}[\w+/=]{20,}/g;

/** Returns true for a text that can't be a word or a number in one of our own sentences. */
export const isDistinctive = (text: string): boolean =>
	text.length >= 6 && !/^(?:[A-Za-z][a-z -]*|\d+[.:][\d.:]+|\p{Script=Han}+)$/u.test(text);

/** Finds the parts of `value` that are gaps in `shown`. If that's not possible, the whole value is hidden. */
export function alignedPieces(value: string, shown: string, label: string): (string | Hidden)[] {
	if (value === '' || (shown === value && !value.includes(GAP))) return [value];
	const kept = shown.split(GAP);
	const pattern = kept.length <= MAX_GAPS + 1 && new RegExp(`^${kept.map(escapeRegExp).join('(.+)')}$`, 's');
	const match = pattern && pattern.exec(value);
	if (!match) return [{ value, label }];
	return kept.flatMap((text, i) => (i === 0 ? [text] : [{ value: match[i]!, label: kept[i - 1] || label }, text]));
}
