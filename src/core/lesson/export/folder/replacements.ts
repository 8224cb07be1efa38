import type { Excerpt } from '../../../redaction/setup/excerpt.ts';

const placesOf = (excerpt: Excerpt) => excerpt.places.filter((place) => place !== undefined);

/** Returns the line of a text in which an excerpt of it begins, without its indentation. */
export function lineOfExcerpt(text: string, excerpt: Excerpt): string {
	const [pos = 0] = excerpt.places.find(Boolean) ?? [];
	const end = text.indexOf('\n', pos);
	return text.slice(text.lastIndexOf('\n', pos) + 1, end < 0 ? undefined : end).trim();
}

/** Replaces excerpts of a text in place. If two of them overlap, the first one wins. */
export class Replacements {
	private readonly signs: string[];
	private readonly isTaken: Uint8Array;

	constructor(readonly text: string) {
		this.signs = text.split('');
		this.isTaken = new Uint8Array(text.length);
	}

	/** Puts a placeholder in a value's place. Returns false if that place is already taken. */
	replace(value: Excerpt, name: string): boolean {
		const isEscaped = placesOf(value).some(([pos, end]) => this.text.slice(pos, end) === '$$');
		return this.put(value, `__${name}${isEscaped ? '_ESCAPED' : ''}__`);
	}

	/** Removes a value for good, so that setup.sh fills nothing in. */
	blank(value: Excerpt): void {
		this.put(value, '***');
	}

	/** Removes a comment and the space before it, or its whole line. */
	removeComment(comment: Excerpt): void {
		const places = placesOf(comment);
		const [start, end] = [places[0]![0], places.at(-1)![1]];
		// If the comment goes on across a variable or a quote, those stay, and still need their `#`.
		if (this.sourceOf(comment).length < end - start || places.length < comment.text.length)
			return void this.put(comment, '# ');
		let from = start;
		while (/[ \t]/.test(this.text[from - 1] ?? '')) from--;
		const isWholeLine = from === 0 || this.text[from - 1] === '\n';
		const lineEnd = isWholeLine ? (/^[ \t]*\r?\n/.exec(this.text.slice(end, end + 200))?.[0] ?? '') : '';
		this.signs.fill('', from, end + lineEnd.length);
		this.isTaken.fill(1, from, end);
	}

	toString(): string {
		return this.signs.join('');
	}

	private sourceOf(value: Excerpt): string {
		return placesOf(value)
			.map(([pos, end]) => this.text.slice(pos, end))
			.join('');
	}

	private put(value: Excerpt, text: string): boolean {
		const places = placesOf(value);
		if (places.length === 0 || places.some(([pos]) => this.isTaken[pos])) return false;
		// The quotes between a value's characters stay, so that they're still balanced.
		for (const [pos, end] of places) {
			this.signs.fill('', pos, end);
			this.isTaken.fill(1, pos, end);
		}
		this.signs[places[0]![0]] = text;
		return true;
	}
}
