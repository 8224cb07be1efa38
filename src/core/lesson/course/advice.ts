import { inLanguage, LANGUAGES, type LanguageTag } from '../../locale/languages.ts';
import { languageTag } from '../../locale/language-tags.ts';
import { unknownKey, unknownWord } from '../lesson-error.ts';
import { LESSON_LIMITS, describeLimit } from '../lesson-limits.ts';
import { NOTE_KINDS, type NoteKind } from '../lesson-types.ts';
import { isMap } from '../yaml/read-yaml.ts';
import { YamlNode } from '../yaml/yaml-node.ts';

/** Paths of the advice files, relative to a lesson's folder. Entries in the second file override those in the first. */
export const ADVICE_FILES = ['../advice.yaml', 'advice.yaml'] as const;

type Kinds = Partial<Record<NoteKind, boolean | undefined>>;
type Entry = { when?: string | undefined; texts: Record<LanguageTag, string> } & Kinds;

/** Reusable hints for goals' `else` lists, by name. */
export type Advice = ReadonlyMap<string, Entry>;

const KEYS: readonly string[] = ['when', ...LANGUAGES, ...NOTE_KINDS];
/** Matches a placeholder such as `{file}`, but not a shell's `${file}` or a template's `{{end}}`. */
const PLACEHOLDER = /(?<![{$])\{([a-z]+)\}/g;

/** Returns true if the lesson's source mentions `advice:`. If it doesn't, the advice files needn't be loaded. */
export const mayUseAdvice = (lesson: string): boolean => /\badvice["']? *:/.test(lesson);

/**
 * Parses advice.yaml.
 * @throws LessonError if the file is invalid
 */
export function parseAdvice(text: string, file: string): Advice {
	const root = YamlNode.parse(text, file);
	if (root.isGiven && !root.isMap)
		root.fail('each piece of advice needs a name, such as `not-deployed:`, with its text below.');
	return new Map(
		root.entries().map(([name, entry]) => {
			const problem = problemOf(entry.value);
			return problem
				? entry.fail(`\`${name}\`: ${problem}`)
				: [name, entryOf(entry.value as Record<string, string> & Kinds)];
		})
	);
}

function entryOf({ when, waiting, restart, removes, ...texts }: Record<string, string> & Kinds): Entry {
	return { when, waiting, restart, removes, texts };
}

function problemOf(entry: unknown): string | undefined {
	const noText = `it needs a text for at least one language, under a key such as ${LANGUAGES.join(' or ')}.`;
	if (!isMap(entry)) return noText;
	for (const [key, value] of Object.entries(entry)) {
		if (!KEYS.includes(key) && !languageTag(key)) return unknownKey(key, KEYS);
		if (NOTE_KINDS.some((kind) => kind === key)) {
			if (typeof value === 'boolean') continue;
			return `\`${key}\` must be true or false.`;
		}
		if (typeof value !== 'string') return `\`${key}\` must be text. Put it in quotes.`;
		if (value.length > LESSON_LIMITS.advice) return `\`${key}\` is too long. ${describeLimit('advice', 'characters')}`;
	}
	return Object.keys(entry).some(languageTag) ? undefined : noText;
}

/** Expands a reference such as `{ advice: file-missing, file: compose.yaml }` into the advice's condition and text. */
export function expandAdvice(
	{ advice: name, when: ownWhen, ...values }: Record<string, unknown>,
	advice: Advice,
	language: LanguageTag,
	fail: (problem: string) => never
): { when: unknown; say: string } & Kinds {
	const entry = advice.get(String(name));
	if (advice.size === 0)
		fail(`the advice \`${String(name)}\` needs an advice.yaml, in the lesson's folder or in the one above it.`);
	if (!entry) return fail(unknownWord(`advice.yaml has no \`${String(name)}\``, String(name), [...advice.keys()]));
	const { when, waiting, restart, removes, texts } = entry;
	const placeholders = new Set(
		Array.from([when, ...Object.values(texts)].join('\n').matchAll(PLACEHOLDER), ([, placeholder]) => placeholder!)
	);
	for (const key of Object.keys(values))
		if (!placeholders.has(key)) fail(unknownKey(key, ['advice', 'when', ...placeholders]));
	const filled = (text: string): string => {
		let { length } = text;
		return text.replace(PLACEHOLDER, (written, placeholder: string) => {
			const value = values[placeholder];
			if (typeof value !== 'string' && typeof value !== 'number')
				return fail(
					`the advice \`${String(name)}\` needs a value for \`${placeholder}\`. Add \`${placeholder}: …\` to this item.`
				);
			length += String(value).length - written.length;
			if (length > LESSON_LIMITS.advice) fail(`this advice is too long. ${describeLimit('advice', 'characters')}`);
			return String(value);
		});
	};
	return {
		when: ownWhen ?? (when && filled(when)),
		say: filled(inLanguage(texts, language)),
		waiting,
		restart,
		removes
	};
}
