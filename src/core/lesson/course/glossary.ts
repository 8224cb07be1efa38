import { inLanguage, LANGUAGES, type Language } from '../../locale/languages.ts';
import type { Term } from '../lesson-types.ts';
import { YamlNode } from '../yaml/yaml-node.ts';

type Entry = Partial<Record<Language, { name: string; text: string }>>;

/** The terms, by the ID that lessons use in `term:…` links. */
export type Glossary = ReadonlyMap<string, Entry>;

const TERM_KEYS = ['name', 'text'] as const;

/**
 * Parses glossary.yaml, which gives each term a name and a definition in at least one language.
 * @throws LessonError if the file is invalid
 */
export function parseGlossary(text: string, file: string): Glossary {
	const root = YamlNode.parse(text, file);
	return new Map(root.keys().map((id) => [id, readTerm(id, root.get(id))]));
}

function readTerm(id: string, term: YamlNode): Entry {
	if (!term.isMap || term.keys().length === 0)
		term.fail(
			`the term \`${id}\` needs one of the keys ${LANGUAGES.join(', ')}, or several, each with ${TERM_KEYS.join(' and ')}.`
		);
	term.checkKeys(LANGUAGES);
	const entry: Entry = {};
	for (const language of LANGUAGES.filter((one) => term.has(one))) {
		const texts = term.get(language).checkKeys(TERM_KEYS);
		const need = (key: string): string => {
			const { value } = texts.get(key);
			return typeof value === 'string' ? value : texts.fail(`the term \`${id}\` has no \`${key}\` for ${language}.`);
		};
		entry[language] = { name: need('name'), text: need('text') };
	}
	return entry;
}

/** Looks up a glossary term in the given language. */
export function termIn(glossary: Glossary, id: string, language: Language): Term | undefined {
	const entry = glossary.get(id);
	if (!entry) return undefined;
	const other = LANGUAGES.find((candidate) => candidate !== language)!;
	const { name, text } = inLanguage(entry, language);
	return { id, name, text, other: entry[other]?.name ?? '' };
}
