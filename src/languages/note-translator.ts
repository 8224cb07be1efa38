/**
 * Translations of Swarmlab's terminal notes, keyed by their English text, as in gettext. Placeholders such as `{name}`
 * are copied unchanged, but `{what}` is translated with `things`, and `{list}` with `lists`.
 */
export type NoteTexts = Readonly<Record<'sentences' | 'things' | 'lists', Readonly<Record<string, string>>>>;

/** Translates a terminal note, or returns undefined if there's no translation. */
export type NoteTranslator = (english: string) => string | undefined;

const BLANK = /\{(\w+)\}/g;

export function noteTranslator({ sentences, things, lists }: NoteTexts): NoteTranslator {
	const nested: Record<string, NoteTranslator> = {};
	nested['what'] = translator(things, nested);
	nested['list'] = translator(lists, nested);
	return translator(sentences, nested);
}

function translator(
	table: Readonly<Record<string, string>>,
	nested: Readonly<Record<string, NoteTranslator>>
): NoteTranslator {
	const rows = Object.entries(table)
		// Try the patterns with the most literal text first, so that the most specific match wins.
		.sort(([a], [b]) => b.replace(BLANK, '').length - a.replace(BLANK, '').length)
		.map(([english, text]) => {
			const source = english.replace(/[\\^$.*+?()[\]|]/g, '\\$&').replace(BLANK, '(?<$1>.*?)');
			return { pattern: new RegExp(`^${source}$`), text };
		});
	return (english) => {
		for (const { pattern, text } of rows) {
			const match = pattern.exec(english);
			if (!match) continue;
			const values = new Map(
				Object.entries(match.groups ?? {}).map(([name, value]) => [name, nested[name] ? nested[name](value) : value])
			);
			if (![...values.values()].includes(undefined)) return text.replace(BLANK, (_, name: string) => values.get(name)!);
		}
		return undefined;
	};
}
