/** Some of a file's texts. A function or a list is translated as a whole. */
export type Some<Texts> = Texts extends ((...values: never[]) => unknown) | readonly unknown[]
	? Texts
	: Texts extends object
		? { [Key in keyof Texts]?: Some<Texts[Key]> }
		: Texts;

/** Completes a partial translation with the English texts, at any depth. */
export function withEnglish<Texts extends object>(english: Texts, translated: NoInfer<Some<Texts>>): Texts {
	const texts: Record<string, unknown> = {};
	for (const [key, own] of [...Object.entries(english), ...Object.entries(translated)]) {
		const base = texts[key];
		texts[key] = isGroup(base) && isGroup(own) ? withEnglish(base, own) : (own ?? base);
	}
	return texts as Texts;
}

const isGroup = (value: unknown): value is Record<string, unknown> => value?.constructor === Object;
