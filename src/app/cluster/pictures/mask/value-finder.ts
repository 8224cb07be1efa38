import { escapeRegExp } from '../../../../core/formats/regex/escape.ts';
import { isDistinctive, type Hidden } from '../../../../core/redaction/hidden.ts';

/** Longer values are only found by their words. */
const MAX_LENGTH = 500;
/** Shorter words of a value aren't searched for. */
const MIN_WORD = 3;
/** The bytes that Go and curl, `encodeURIComponent` and `encodeURI` escape. */
const ESCAPED_IN_URLS = [/[^\w.~-]/g, /[^\w.~!*'()-]/g, /[^\w.~!*'()#$&+,/:;=?@-]/g];
const CUT_WORD = /(?<![^\W_])[^\W_]{2,}(?=…)/g;

/** Returns the forms in which a value can reappear: whole, escaped, encoded, or word by word. */
function formsOf(value: string): string[] {
	const words = value.split(/[^\p{L}\p{N}]+/u);
	const parts = [...value.split(/\\n|[\n:=]/), ...words].filter((part) => part.trim().length >= MIN_WORD);
	const bytes = String.fromCharCode(...new TextEncoder().encode(value.slice(0, MAX_LENGTH)));
	const inUrls = ESCAPED_IN_URLS.map((escaped) =>
		bytes.replace(escaped, (byte) => `%${byte.charCodeAt(0).toString(16).padStart(2, '0')}`)
	);
	const base64 = bytes.length >= MIN_WORD ? btoa(bytes).replaceAll('=', '') : '';
	return [value, JSON.stringify(value).slice(1, -1), ...inUrls, base64, ...parts]
		.map((form) => form.trim())
		.filter((form) => form !== '' && form.length <= MAX_LENGTH);
}

/** Finds hidden values where they reappear in other texts. */
export class ValueFinder {
	/** Maps each form, in lower case, to its value. */
	private readonly forms = new Map<string, Hidden>();
	private readonly pattern: RegExp;

	/**
	 * @param kept texts that stay. A password such as `postgres` can also be a name, and masking that would give it away.
	 * @param isWanted chooses the forms to search for
	 */
	constructor(
		values: readonly Hidden[],
		private readonly kept: ReadonlySet<string>,
		isWanted: (form: string) => boolean = () => true
	) {
		for (const hidden of values)
			for (const form of formsOf(hidden.value).filter(isWanted))
				if (form === hidden.value || !this.forms.has(form.toLowerCase())) this.forms.set(form.toLowerCase(), hidden);
		const sources = [...this.forms.keys(), ...kept]
			.filter((text) => text.length <= MAX_LENGTH)
			.sort((a, b) => b.length - a.length)
			.map((text) => {
				const literal = escapeRegExp(text);
				return !kept.has(text) && isDistinctive(text) ? literal : String.raw`(?<![^\W_])${literal}(?![^\W_])`;
			});
		this.pattern = new RegExp(sources.join('|') || '(?!)', 'gi');
	}

	replace(text: string, mask: (hidden: Hidden) => string): string {
		if (this.forms.size === 0) return text;
		const replaced = (found: string, hidden: Hidden | undefined): string =>
			hidden && !this.kept.has(found) ? mask(hidden) : found;
		// Docker's tables cut off long cells, and leave the beginning of a value.
		return text
			.replace(this.pattern, (found) => replaced(found, this.forms.get(found.toLowerCase())))
			.replace(CUT_WORD, (found) => replaced(found, this.beginningWith(found.toLowerCase())));
	}

	private beginningWith(start: string): Hidden | undefined {
		return [...this.forms].find(([form]) => form.startsWith(start))?.[1];
	}
}
