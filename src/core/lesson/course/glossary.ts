import { inLanguage, isLanguage, LANGUAGES, type LanguageTag } from '../../locale/languages.ts';
import { languageTag } from '../../locale/language-tags.ts';
import type { Term } from '../lesson-types.ts';
import { YamlNode } from '../yaml/yaml-node.ts';

type Entry = Partial<Record<LanguageTag, { name: string; text: string }>>;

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
			`the term \`${id}\` needs a language as its key, such as ${LANGUAGES.join(' or ')}, or several, each with ${TERM_KEYS.join(' and ')}.`
		);
	term.checkKeys([...new Set([...LANGUAGES, ...term.keys().filter(languageTag)])]);
	const entry: Entry = {};
	for (const language of term.keys()) {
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
export function termIn(glossary: Glossary, id: string, language: LanguageTag): Term | undefined {
	const entry = glossary.get(id);
	if (!entry) return undefined;
	const { name, text } = inLanguage(entry, language);
	// Without a translation, the term is already in English.
	const other = language in entry || isLanguage(language) ? LANGUAGES.find((one) => one !== language) : undefined;
	return { id, name, text, other: (other && entry[other]?.name) ?? '' };
}
