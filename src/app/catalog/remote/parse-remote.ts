import { ADVICE_FILES, mayUseAdvice, parseAdvice } from '../../../core/lesson/course/advice.ts';
import type { Glossary } from '../../../core/lesson/course/glossary.ts';
import type { Lesson } from '../../../core/lesson/lesson-types.ts';
import { parseLesson } from '../../../core/lesson/parse/parse.ts';
import {
	missingOriginal,
	originalOf,
	parseTranslation,
	type LessonText
} from '../../../core/lesson/translation/read.ts';

/**
 * Parses a lesson from another site. Also loads a translation's original, and any shared advice files that the lesson
 * uses.
 * @param load fetches a path relative to the lesson's file
 * @throws LessonError
 */
export async function parseRemoteLesson(
	own: LessonText,
	id: string,
	glossary: Glossary,
	load: (name: string) => Promise<{ text: string; file: string } | undefined>
): Promise<Lesson> {
	const language = originalOf(own);
	const original =
		language === undefined
			? undefined
			: { language, ...((await load(`${language}.md`)) ?? missingOriginal(own, language)) };
	const files = mayUseAdvice((original ?? own).text) ? await Promise.all(ADVICE_FILES.map(load)) : [];
	const advice = new Map(files.flatMap((one) => (one ? [...parseAdvice(one.text, one.file)] : [])));
	const defaults = { chapter: '', advice };
	return original
		? parseTranslation(own, original, id, defaults, glossary)
		: parseLesson(own.text, id, own.language, own.file, defaults, glossary);
}
