import type { Chapter } from '../../../core/lesson/course/course.ts';
import { inLanguage, type Language } from '../../../core/locale/languages.ts';
import type { Progress } from '../../../classroom/progress/progress.ts';

interface Head {
	title: string;
	summary: string;
	minutes: number;
	steps: { id: string; title: string; challenge: boolean; /** Earlier IDs. */ was?: readonly string[] }[];
}

/** A lesson as the course lists it. */
export interface CourseLesson {
	id: string;
	chapter: Omit<Chapter, 'lessons'> | null;
	era: string;
	difficulty?: number;
	languages: Partial<Record<Language, Head>>;
}

export interface CellView {
	id: string;
	title: string;
	state: 'todo' | 'here' | 'done' | 'assisted' | 'skipped' | 'challenge';
}

export interface LessonRow {
	id: string;
	title: string;
	summary: string;
	minutes: number;
	cells: CellView[];
	/** Only incidents have one. */
	difficulty?: number;
	/** All steps done, some work begun, or untouched. */
	state: 'done' | 'begun' | 'new';
	/** The one that was left last. */
	here: boolean;
}

export interface ChapterView {
	id: string;
	title: string;
	/** '' if the course has none. */
	summary: string;
	era: string;
	stage: Chapter['stage'];
	/** What it's based on. */
	source: { title: string; url?: string } | undefined;
	rows: LessonRow[];
}

/**
 * Chapters with their lessons and how far each has been taken.
 *
 * @param progress of a lesson, as kept in this browser
 * @param last ID of the lesson that was left last, if any
 */
export function overview(
	course: readonly CourseLesson[],
	language: Language,
	progress: (lesson: string) => Progress | undefined,
	last: string | undefined
): ChapterView[] {
	const chapters: ChapterView[] = [];
	for (const lesson of course) {
		const head = inLanguage(lesson.languages, language);
		if (!head) continue;
		const id = lesson.chapter?.id ?? lesson.id;
		let chapter = chapters.find((candidate) => candidate.id === id);
		if (!chapter) {
			const source = lesson.chapter?.source;
			chapter = {
				id,
				title: lesson.chapter?.title[language] ?? head.title,
				summary: lesson.chapter?.summary?.[language] ?? '',
				era: lesson.era,
				stage: lesson.chapter?.stage,
				source: source && { ...source, title: source.title[language] },
				rows: []
			};
			chapters.push(chapter);
		}
		const { difficulty } = lesson;
		chapter.rows.push({
			...rowOf(lesson.id, head, progress(lesson.id), last === lesson.id),
			...(difficulty && { difficulty })
		});
	}
	return chapters;
}

function rowOf(id: string, head: Head, kept: Progress | undefined, last: boolean): LessonRow {
	const done = head.steps.filter((step) => kept?.done.includes(step.id)).length;
	const state =
		done === head.steps.length ? 'done' : kept && (done > 0 || kept.step !== head.steps[0]?.id) ? 'begun' : 'new';
	const here = last && state === 'begun';
	return {
		id,
		title: head.title,
		summary: head.summary,
		minutes: head.minutes,
		state,
		here,
		cells: head.steps.map((step) => ({ id: step.id, title: step.title, state: cellOf(step, kept, here) }))
	};
}

function cellOf(
	step: { id: string; challenge: boolean },
	kept: Progress | undefined,
	here: boolean
): CellView['state'] {
	if (here && kept?.step === step.id) return 'here';
	if (kept?.done.includes(step.id)) return kept.assisted.includes(step.id) ? 'assisted' : 'done';
	if (kept?.skipped?.includes(step.id)) return 'skipped';
	return step.challenge ? 'challenge' : 'todo';
}
