import type { Chapter } from '../../core/lesson/course/course.ts';
import { mainSteps } from '../../core/lesson/lesson-types.ts';
import { inLanguage, type LanguageTag } from '../../core/locale/languages.ts';
import type { Progress } from '../../classroom/progress/progress.ts';
import { preparationFor, type Preparation } from './course-route.ts';
import type { CourseEntry, LessonHead } from './site-index.ts';

export interface CellView {
	id: string;
	title: string;
	state: 'todo' | 'here' | 'done' | 'assisted' | 'skipped' | 'challenge';
}

export interface LessonRow {
	id: string;
	/** The language of the title and the summary. */
	language: LanguageTag;
	title: string;
	summary: string;
	minutes: number;
	cells: CellView[];
	/** The difficulty level. Only set for incidents. */
	difficulty?: number;
	isElective?: boolean;
	/** For an incident, the ID of the lesson that it stands after, and the title of what the learner still needs. */
	preparation?: {
		after: string;
		missing: string | undefined;
		/** Set if `missing` is a side trip in a finished lesson. */
		sideTrip?: { lesson: string; step: string };
	};
	state: 'done' | 'begun' | 'new';
}

export interface ChapterView {
	id: string;
	title: string;
	/** The chapter's summary, or '' if it has none. */
	summary: string;
	era: string;
	stage: Chapter['stage'];
	/** The material that the chapter is based on. */
	source: { title: string; name: string; url?: string; hasPage: boolean } | undefined;
	rows: LessonRow[];
}

/**
 * Groups the course's lessons into chapters, and adds the learner's progress to each lesson.
 * @param progress returns the saved progress of a lesson
 * @param last ID of the most recently visited lesson, if any
 */
export function overview(
	course: readonly CourseEntry[],
	language: LanguageTag,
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
				title: lesson.chapter ? inLanguage(lesson.chapter.title, language) : head.title,
				summary: lesson.chapter?.summary ? inLanguage(lesson.chapter.summary, language) : '',
				era: lesson.era,
				stage: lesson.chapter?.stage,
				source: source && {
					...(source.url && { url: source.url }),
					hasPage: source.sections !== undefined,
					title: inLanguage(source.title, language),
					name: inLanguage(source.name ?? source.title, language)
				},
				rows: []
			};
			chapters.push(chapter);
		}
		const { difficulty, isElective } = lesson;
		const preparation = preparationFor(lesson, course, progress);
		chapter.rows.push({
			...rowOf(lesson.id, head, progress(lesson.id), last === lesson.id),
			language: Object.keys(lesson.languages).find((tag) => lesson.languages[tag] === head)!,
			...(difficulty && { difficulty }),
			...(isElective && { isElective }),
			...(preparation && { preparation: inWords(preparation, language) })
		});
	}
	return chapters;
}

function inWords(
	{ after, missing, sideTrip }: Preparation,
	language: LanguageTag
): NonNullable<LessonRow['preparation']> {
	const head = missing && inLanguage(missing.languages, language);
	const step = head?.steps.find(({ id }) => id === sideTrip);
	return {
		after: after.id,
		missing: (step ?? head)?.title,
		...(missing && step && { sideTrip: { lesson: missing.id, step: step.id } })
	};
}

/** Returns true for an unsolved incident whose lessons the learner has finished. */
export const isReadyFor = ({ preparation, state }: LessonRow): boolean =>
	preparation !== undefined && preparation.missing === undefined && state !== 'done';

function rowOf(id: string, head: LessonHead, saved: Progress | undefined, last: boolean): Omit<LessonRow, 'language'> {
	const steps = mainSteps(head.steps);
	const done = steps.filter((step) => saved?.done.includes(step.id)).length;
	const state =
		done === steps.length ? 'done' : saved && (done > 0 || saved.step !== head.steps[0]?.id) ? 'begun' : 'new';
	const here = last && state === 'begun';
	return {
		id,
		title: head.title,
		summary: head.summary,
		minutes: head.minutes - (head.sideMinutes ?? 0),
		state,
		cells: head.steps
			.filter((step) => !step.isSideTrip || step.id === saved?.step)
			.map((step) => ({ id: step.id, title: step.title, state: cellOf(step, saved, here) }))
	};
}

export function cellOf(
	step: { id: string; challenge: boolean },
	saved: Progress | undefined,
	here: boolean
): CellView['state'] {
	if (here && saved?.step === step.id) return 'here';
	if (saved?.done.includes(step.id)) return saved.assisted.includes(step.id) ? 'assisted' : 'done';
	if (saved?.skipped?.includes(step.id)) return 'skipped';
	return step.challenge ? 'challenge' : 'todo';
}
