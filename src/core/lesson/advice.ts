import { inLanguage, LANGUAGES, type Language } from '../../languages/table.ts';
import { unknownKey, unknownWord } from './lesson-error.ts';
import { LESSON_LIMITS, limitIs } from './lesson-limits.ts';
import { Mistakes } from './mistakes.ts';
import { isMap, readYaml } from './read-yaml.ts';

/** Relative to a lesson's folder. If both have the same name for a piece of advice, the second one counts. */
export const ADVICE_FILES = ['../advice.yaml', 'advice.yaml'] as const;

type Entry = Partial<Record<Language | 'when', string>>;

/** Items of `else` that several goals share, by name. */
export type Advice = ReadonlyMap<string, Entry>;

const KEYS: readonly string[] = ['when', ...LANGUAGES];
/** `{file}`, but neither a shell's `${file}` nor a template's `{{end}}`. */
const BLANK = /(?<![{$])\{([a-z]+)\}/g;

/** Whether it's worth looking for the files. */
export const mayUseAdvice = (lesson: string): boolean => /\badvice["']? *:/.test(lesson);

/** Reads advice.yaml. @throws LessonError */
export function parseAdvice(text: string, file: string): Advice {
	const { fail } = new Mistakes(file);
	const yaml = readYaml(text, fail) ?? {};
	if (!isMap(yaml)) return fail(1, 'each piece of advice needs a name, such as `not-deployed:`, with its text below.');
	for (const [name, entry] of Object.entries(yaml)) {
		const problem = problemOf(entry);
		if (problem)
			fail(text.split('\n').findIndex((line) => line.startsWith(`${name}:`)) + 1 || 1, `\`${name}\`: ${problem}`);
	}
	return new Map(Object.entries(yaml as Record<string, Entry>));
}

function problemOf(entry: unknown): string | undefined {
	const noText = `it needs a text for at least one of these keys: ${LANGUAGES.join(', ')}.`;
	if (!isMap(entry)) return noText;
	for (const [key, value] of Object.entries(entry)) {
		if (!KEYS.includes(key)) return unknownKey(key, KEYS);
		if (typeof value !== 'string') return `\`${key}\` must be text. Put it in quotes.`;
		if (value.length > LESSON_LIMITS.advice) return `\`${key}\` is too long. ${limitIs('advice', 'characters')}`;
	}
	return LANGUAGES.some((language) => language in entry) ? undefined : noText;
}

/** The `when` and `say` that an item such as `{ advice: file-missing, file: compose.yaml }` stands for. */
export function adviceFor(
	{ advice: name, when: ownWhen, ...values }: Record<string, unknown>,
	advice: Advice,
	language: Language,
	fail: (problem: string) => never
): { when: unknown; say: string } {
	const entry = advice.get(String(name));
	if (advice.size === 0)
		fail(`the advice \`${String(name)}\` needs an advice.yaml, in the lesson's folder or in the one above it.`);
	if (!entry) return fail(unknownWord(`advice.yaml has no \`${String(name)}\``, String(name), [...advice.keys()]));
	const blanks = new Set(Array.from(Object.values(entry).join('\n').matchAll(BLANK), ([, blank]) => blank!));
	for (const key of Object.keys(values)) if (!blanks.has(key)) fail(unknownKey(key, ['advice', 'when', ...blanks]));
	const filled = (text: string): string => {
		let { length } = text;
		return text.replace(BLANK, (written, blank: string) => {
			const value = values[blank];
			if (typeof value !== 'string' && typeof value !== 'number')
				return fail(`the advice \`${String(name)}\` needs a value for \`${blank}\`. Add \`${blank}: …\` to this item.`);
			length += String(value).length - written.length;
			if (length > LESSON_LIMITS.advice) fail(`this advice is too long. ${limitIs('advice', 'characters')}`);
			return String(value);
		});
	};
	const { when, ...texts } = entry;
	return { when: ownWhen ?? (when && filled(when)), say: filled(inLanguage(texts, language)) };
}
