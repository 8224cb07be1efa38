import type { LessonError } from '../../core/lesson/lesson-error.ts';
import type { Lesson } from '../../core/lesson/lesson-types.ts';
import { Mistakes } from '../../core/lesson/parse/mistakes.ts';
import { findLessons, readLesson, readOriginal, type LessonFile } from '../../site/find-lessons.ts';
import { emptyTally } from './checks.ts';
import { lintLesson } from './lint.ts';

interface AllRead {
	files: LessonFile[];
	/** Those that could be read completely. */
	lessons: Lesson[];
	/** Everything that's wrong with the others, by file and line. */
	mistakes: string[];
	/** Reports name a file by its lesson. This gives it its path, so that editors and terminals can open it. */
	located(problem: string): string;
}

/** Reads lessons without stopping at a mistake. */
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
			// A lesson's first language is the one that's played, so it has to be one with the lines of the commands.
			(readOriginal(file) ? translations : lessons).push(lesson);
			return [];
		}
		const lines = found.filter((one) => one.file === file.shown).map(({ line }) => line);
		const others = lesson ? lintLesson(lesson, emptyTally(), lines).problems.map(located) : [];
		return [...found.map(({ message }) => message), ...others].sort((a, b) => lineIn(a) - lineIn(b));
	});
	// Lessons share files, such as images.yaml.
	return { files, lessons: [...lessons, ...translations], mistakes: [...new Set(mistakes)], located };
}

const lineIn = (problem: string): number => Number(/:(\d+): /.exec(problem)?.[1]);
