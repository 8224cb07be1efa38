import type { LessonError } from '../../core/lesson/lesson-error.ts';
import type { Lesson } from '../../core/lesson/lesson-types.ts';
import { Mistakes } from '../../core/lesson/parse/mistakes.ts';
import { findLessons, readLesson, readOriginal, type LessonFile } from '../../site/find-lessons.ts';
import { emptyTally } from './checks.ts';
import { lintLesson } from './lint.ts';

interface AllRead {
	files: LessonFile[];
	/** The lessons that parsed without errors. */
	lessons: Lesson[];
	/** Error messages for the invalid lessons, with file and line. */
	mistakes: string[];
	/**
	 * Replaces the `id/language.md` prefix of a problem with the real path, so that editors and terminals can open it.
	 */
	located(problem: string): string;
}

/** Reads lessons, collecting errors instead of stopping at the first. */
export function readAll(paths: readonly string[]): AllRead {
	const ofCourse: LessonError[] = [];
	const all = new Mistakes('', ofCourse).recover(() => findLessons(paths));
	const files = [...new Set(all && [...all.files, ...all.essays])];
	const shown = new Map(files.map((file) => [`${file.id}/${file.language}.md`, file.shown]));
	const located = (text: string): string => text.replace(/^[^:\n]+(?=:\d+: )/, (file) => shown.get(file) ?? file);
	if (!all) return { files: [], lessons: [], mistakes: ofCourse.map(({ message }) => message), located };
	const lessons: Lesson[] = [];
	const translations: Lesson[] = [];
	const mistakes = files.flatMap((file) => {
		const found: LessonError[] = [];
		const lesson = new Mistakes(file.shown, found).recover(() => readLesson(file, all.course, found));
		if (lesson && found.length === 0) {
			// List originals before translations. Tests run the first version of each lesson, and only the original has the
			// commands' line numbers.
			(readOriginal(file) ? translations : lessons).push(lesson);
			return [];
		}
		const lines = found.filter((one) => one.file === file.shown).map(({ line }) => line);
		const others = lesson ? lintLesson(lesson, emptyTally(), lines).problems.map(located) : [];
		return [...found.map(({ message }) => message), ...others].sort((a, b) => lineIn(a) - lineIn(b));
	});
	// Deduplicate errors, because lessons share files such as images.yaml.
	return { files, lessons: [...lessons, ...translations], mistakes: [...new Set(mistakes)], located };
}

const lineIn = (problem: string): number => Number(/:(\d+): /.exec(problem)?.[1]);
