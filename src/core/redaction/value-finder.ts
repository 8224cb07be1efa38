import { escapeRegExp } from '../formats/regex/escape.ts';
import { isDistinctive, type Hidden } from './hidden.ts';
import { encodedForms, MAX_FORM_LENGTH, MIN_WORD_LENGTH } from './value-forms.ts';

const CUT_WORD = /(?<![^\W_])[^\W_]{2,}(?=…)/g;

/** Returns the forms in which a value can reappear. A long value is only found by its words. */
function formsOf(value: string): string[] {
	const words = value.split(/[^\p{L}\p{N}]+/u);
	const parts = [...value.split(/\\n|[\n:=]/), ...words].filter((part) => part.trim().length >= MIN_WORD_LENGTH);
	return [...encodedForms(value), ...parts]
		.map((form) => form.trim())
		.filter((form) => form !== '' && form.length <= MAX_FORM_LENGTH);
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
			.filter((text) => text.length <= MAX_FORM_LENGTH)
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
