/** Matches the text that stands for a variable or a substitution, and captures the variable. It looks like a name. */
export const STAND_IN = /Zq(\w*?)qZ/g;

/** The start and the end of a character in its file. */
type Place = readonly [pos: number, end: number];

/**
 * A text without its quotes and escapes, which knows where each character came from. So a value can be replaced in its
 * file, even inside a shell word inside a YAML string.
 */
export class Excerpt {
	/** @param places has no place for the characters of a stand-in */
	private constructor(
		readonly text: string,
		readonly places: readonly (Place | undefined)[]
	) {}

	static of(text: string): Excerpt {
		return new Excerpt(
			text,
			Array.from({ length: text.length }, (_, i) => [i, i + 1])
		);
	}

	static standIn(variable = ''): Excerpt {
		const text = `Zq${variable}qZ`;
		return new Excerpt(text, Array.from({ length: text.length }));
	}

	static joined(parts: readonly Excerpt[]): Excerpt {
		return new Excerpt(
			parts.map(({ text }) => text).join(''),
			parts.flatMap(({ places }) => places)
		);
	}

	slice(pos: number, end?: number): Excerpt {
		return new Excerpt(this.text.slice(pos, end), this.places.slice(pos, end));
	}

	trimmed(): Excerpt {
		return this.slice(this.text.length - this.text.trimStart().length, this.text.trimEnd().length);
	}

	/** Returns the parts that a global pattern matches. */
	matches(pattern: RegExp): Excerpt[] {
		return [...this.text.matchAll(pattern)].map(({ 0: { length }, index }) => this.slice(index, index + length));
	}

	/** Replaces each match of a global pattern with what it means. A string takes the place of the whole match. */
	decoded(pattern: RegExp, meaning: (match: RegExpExecArray) => string | Excerpt): Excerpt {
		const parts: Excerpt[] = [];
		let at = 0;
		for (const match of this.text.matchAll(pattern)) {
			const end = match.index + match[0].length;
			const [first, last] = [this.places[match.index], this.places[end - 1]];
			const meant = meaning(match);
			const place: Place | undefined = first && last && [first[0], last[1]];
			parts.push(
				this.slice(at, match.index),
				typeof meant === 'string'
					? new Excerpt(
							meant,
							Array.from({ length: meant.length }, () => place)
						)
					: meant
			);
			at = end;
		}
		return at === 0 ? this : Excerpt.joined([...parts, this.slice(at)]);
	}

	/** Splits a command into words, as Compose does. Unlike a shell, it has no operators and no comments. */
	words(): Excerpt[] {
		return this.matches(/(?:'[^']*'|"(?:[^"\\]|\\.)*"|\\.|\S)+/gs).map((word) =>
			word.decoded(/'[^']*'|"(?:[^"\\]|\\.)*"|\\(.)/gs, ({ 0: text, 1: escaped, index }) => {
				const inner = word.slice(index + 1, index + text.length - 1);
				return escaped ?? (text.startsWith('"') ? inner.decoded(/\\(["\\])/g, ([, sign]) => sign!) : inner);
			})
		);
	}
}
