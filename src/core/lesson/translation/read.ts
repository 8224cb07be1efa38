import { LANGUAGES, type LanguageTag } from '../../locale/languages.ts';
import { languageTag } from '../../locale/language-tags.ts';
import { splitFrontMatter } from '../parse/front-matter.ts';
import type { Glossary } from '../course/glossary.ts';
import { unknownWord, type LessonError } from '../lesson-error.ts';
import type { Lesson } from '../lesson-types.ts';
import { Mistakes } from '../parse/mistakes.ts';
import { buildLesson, splitLesson, type LessonDefaults } from '../parse/parse.ts';
import { merge } from './merge.ts';

const KEYS: readonly string[] = ['original', 'title', 'summary'];

export interface LessonText {
	text: string;
	language: LanguageTag;
	/** Path to show in messages. */
	file: string;
}

/**
 * Returns the language of a translation's original, or undefined if the file isn't a translation.
 * @throws LessonError if the `original` setting is invalid
 */
export function originalOf({ text, language, file }: LessonText): LanguageTag | undefined {
	const { original } = splitFrontMatter(text, file).front;
	if (original === undefined) return undefined;
	const other = typeof original === 'string' && original.endsWith('.md') && languageTag(original.slice(0, -3));
	if (other && other !== language) return other;
	return new Mistakes(file).fail(
		splitFrontMatter(text, file).lineOf('original'),
		`\`original\` must name this lesson's file in another language, such as ${LANGUAGES.find((one) => one !== language)}.md.`
	);
}

/** Throws the error for a translation whose original file doesn't exist. */
export function missingOriginal({ text, file }: LessonText, original: LanguageTag): never {
	return new Mistakes(file).fail(
		splitFrontMatter(text, file).lineOf('original'),
		`this translation takes its commands and goals from ${original}.md, but there's no such file next to it.`
	);
}

/**
 * Like `parseLesson`, but for a text-only translation.
 * @throws LessonError for errors in the translation or the original
 */
export function parseTranslation(
	translation: LessonText,
	original: LessonText & { isChecked?: boolean },
	id: string,
	defaults: LessonDefaults,
	glossary: Glossary,
	found?: LessonError[]
): Lesson {
	const { text, language, file } = translation;
	const name = `${original.language}.md`;
	const mistakes = new Mistakes(file, found);
	const theirs = splitLesson(original.text, new Mistakes(original.file));
	if (theirs.front['original'] !== undefined)
		mistakes.fail(
			splitFrontMatter(text, file).lineOf('original'),
			`${name} is a translation, too. Name the file that has the commands.`
		);
	// Parse the original first, so that its errors are reported with its own file and line numbers.
	if (!original.isChecked) buildLesson(theirs, id, original.language, new Mistakes(original.file), defaults, glossary);
	const own = splitLesson(text, mistakes);
	for (const key of Object.keys(own.front).filter((one) => !KEYS.includes(one)))
		mistakes.report(
			own.lineOf(key),
			unknownWord(`a translation takes its settings from ${name}, so it can't have \`${key}\``, key, KEYS)
		);
	const { parts, misfits } = merge(theirs.parts, own.parts, name);
	const front = { ...theirs.front, title: own.front['title'], summary: own.front['summary'] };
	const lesson = buildLesson({ ...own, front, parts }, id, language, mistakes, defaults, glossary);
	return misfits.length > 0 ? { ...lesson, misfits } : lesson;
}
