import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { writeTranslation } from '../../core/lesson/translation/write.ts';
import { COMPLETE_LANGUAGES, type LanguageTag } from '../../core/locale/languages.ts';
import {
	fileIn,
	findLessons,
	languageOfName,
	LESSON_FILE,
	readLesson,
	readOriginal,
	readText
} from '../../site/find-lessons.ts';
import { InputError } from '../../site/input-error.ts';

/** Creates each missing translation file, prefilled with the original text. Returns the message to print. */
export function startTranslations(path: string, only: LanguageTag | undefined): string {
	const { files, course } = findLessons([path]);
	const originals = files.filter((file) => languageOfName(file.path) && !readOriginal(file));
	if (originals.length === 0)
		throw new InputError(`${path} has no lesson to translate. Name a folder with ${LESSON_FILE}.`);
	// Parse all lessons first, so that nothing is written if any is invalid.
	for (const file of originals) readLesson(file, course);
	let created = '';
	for (const file of originals) {
		for (const language of only ? [only] : COMPLETE_LANGUAGES) {
			const target = join(dirname(file.shown), `${language}.md`);
			if (fileIn(dirname(file.path), `${language}.md`)) continue;
			writeFileSync(target, writeTranslation(readText(file.path), file.language));
			created += `Created ${target}.\n`;
		}
	}
	if (!created)
		return `${path} already has ${(only ? [only] : COMPLETE_LANGUAGES).map((one) => `${one}.md`).join(' and ')}, so nothing was written.${only ? '' : ' For another language, add --language, as in --language de.'}\n`;
	return `${created}Replace the words. Only translate a "# =>" line if it quotes one of the lesson's own notes.\nThen check them: npx --no-install swarmlab lesson test --seeds 1 ${path}\n`;
}
