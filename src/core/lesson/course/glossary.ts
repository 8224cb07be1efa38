import { inLanguage, LANGUAGES, type Language } from '../../locale/languages.ts';
import { LessonError, unknownKey } from '../lesson-error.ts';
import type { Term } from '../lesson-types.ts';
import { readYaml } from '../yaml/read-yaml.ts';

type Entry = Partial<Record<Language, { name: string; text: string }>>;

/** The terms, by the ID that lessons use in `term:…` links. */
export type Glossary = ReadonlyMap<string, Entry>;

const TERM_KEYS = ['name', 'text'] as const;

/**
 * Parses glossary.yaml, which gives each term a name and a definition in at least one language.
 * @throws LessonError if the file is invalid
 */
export function parseGlossary(text: string, file: string): Glossary {
	const yaml = readYaml(text, (line, problem) => {
		throw new LessonError(file, line, problem);
	});
	const glossary = new Map<string, Entry>();
	for (const [id, languages] of Object.entries((yaml ?? {}) as Record<string, unknown>)) {
		const line = lineOf(text, id);
		if (typeof languages !== 'object' || languages === null || Object.keys(languages).length === 0) {
			throw new LessonError(
				file,
				line,
				`the term \`${id}\` needs one of the keys ${LANGUAGES.join(', ')}, or several, each with ${TERM_KEYS.join(' and ')}.`
			);
		}
		for (const key of Object.keys(languages)) {
			if (!(LANGUAGES as readonly string[]).includes(key))
				throw new LessonError(file, line, unknownKey(key, LANGUAGES));
		}
		const entry: Entry = {};
		for (const language of LANGUAGES.filter((one) => one in languages)) {
			const said = (languages as Record<string, unknown>)[language];
			for (const key of Object.keys(said ?? {})) {
				if (!(TERM_KEYS as readonly string[]).includes(key))
					throw new LessonError(file, line, unknownKey(key, TERM_KEYS));
			}
			const { name, text: sentence } = (said ?? {}) as { name?: unknown; text?: unknown };
			if (typeof name !== 'string' || typeof sentence !== 'string') {
				throw new LessonError(
					file,
					line,
					`the term \`${id}\` has no \`${typeof name === 'string' ? 'text' : 'name'}\` for ${language}.`
				);
			}
			entry[language] = { name, text: sentence };
		}
		glossary.set(id, entry);
	}
	return glossary;
}

/** Looks up a glossary term in the given language. */
export function termIn(glossary: Glossary, id: string, language: Language): Term | undefined {
	const entry = glossary.get(id);
	if (!entry) return undefined;
	const other = LANGUAGES.find((candidate) => candidate !== language)!;
	const { name, text } = inLanguage(entry, language);
	return { id, name, text, other: entry[other]?.name ?? '' };
}

function lineOf(text: string, id: string): number {
	const at = text.split('\n').findIndex((line) => line.startsWith(`${id}:`));
	return at < 0 ? 1 : at + 1;
}
