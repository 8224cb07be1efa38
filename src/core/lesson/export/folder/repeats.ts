// Finds a hidden value in a text where no parser has found it, such as in notes or in a message.
import { escapeRegExp } from '../../../formats/regex/escape.ts';
import { isDistinctive } from '../../../redaction/hidden.ts';
import type { Excerpt } from '../../../redaction/setup/excerpt.ts';

export interface Repeat {
	excerpt: Excerpt;
	/** True if the value is so ordinary that it may mean something else here. */
	isWord: boolean;
	/** True if it stands where a setting's value does, as in `password: 'letmein'`. */
	isSetting: boolean;
}

/** Matches the placeholders that a text already has, which mustn't be taken apart. */
const PLACEHOLDER = /__[A-Z][A-Z\d_]{1,60}?__/;
/** Other values that are shorter than this, such as `2`, are everywhere. */
const MIN_LENGTH = 3;

/** Finds a value as it is, and as URLs, JSON and Compose write it. */
export function repeatsOf({ value, isPassword }: { value: string; isPassword: boolean }, text: Excerpt): Repeat[] {
	if (value.length < MIN_LENGTH && !isPassword) return [];
	const inCompose = value.replaceAll('$', () => '$$');
	const inUrl = value.isWellFormed() ? encodeURIComponent(value) : value;
	const forms = [inUrl, JSON.stringify(value).slice(1, -1), inCompose, value].filter((one) => text.text.includes(one));
	if (forms.length === 0) return [];
	const hasSigns = value.length >= MIN_LENGTH && /[^\p{L}\p{N}_./: -]/u.test(value);
	const isWord = !isDistinctive(value) && !hasSigns && !(isPassword && value.trim().includes(' '));
	const any = forms.map(escapeRegExp).join('|');
	// A password is also found inside a longer word, as in `-pXk82mQ7v`.
	const pattern =
		isPassword && !isWord && !/^[\w./-]{0,7}$/.test(value) ? any : `(?<![A-Za-z\\d])(?:${any})(?![A-Za-z\\d])`;
	return [...text.text.matchAll(new RegExp(`(${pattern})|${PLACEHOLDER.source}`, 'g'))].flatMap(
		({ 1: form, index }) => {
			if (form === undefined) return [];
			const excerpt = text.slice(index, index + form.length);
			return {
				excerpt: form !== value && form === inCompose ? excerpt.decoded(/\$\$/g, () => '$') : excerpt,
				isWord,
				isSetting: /[=:] ?["']$|=$/.test(text.text.slice(Math.max(0, index - 3), index))
			};
		}
	);
}
