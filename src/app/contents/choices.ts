import type { ChapterView, LessonRow } from '../course/overview.ts';

export interface Choices {
	/** Where a returning visitor goes on. */
	goOn?: {
		lesson: string;
		title: string;
		/** Of the lesson. */ in: string;
		step: number;
		of: number;
		resumed: boolean;
	};
	/** The lesson for newcomers. */
	first: LessonRow | undefined;
	courses: Course[];
}

interface Course {
	id: string;
	title: string;
	summary: string;
	era: string;
	lessons: number;
	done: number;
	minutes: number;
}

/**
 * What the start page offers.
 *
 * @param chapters of the course; the first lesson of the first one is for newcomers
 * @param last ID of the lesson that was left last, if any
 */
export function choicesOf(chapters: readonly ChapterView[], last: string | undefined): Choices {
	const [beginning, ...others] = chapters;
	const courses = beginning && beginning.rows.length > 1 ? chapters : others;
	const rows = chapters.flatMap((chapter) => chapter.rows);
	const goOn = goOnWith(rows, last);
	return {
		...(goOn && { goOn }),
		first: beginning?.rows[0],
		courses: courses.map(({ id, title, summary, era, rows }) => ({
			id,
			title,
			summary,
			era,
			lessons: rows.length,
			done: rows.filter(({ state }) => state === 'done').length,
			minutes: rows.reduce((sum, row) => sum + row.minutes, 0)
		}))
	};
}

/** The step that was left, or the next lesson if that one is complete. */
function goOnWith(rows: readonly LessonRow[], last: string | undefined): Choices['goOn'] {
	const at = rows.findIndex(({ id }) => id === last);
	const left = rows[at];
	if (!left || left.state === 'new') return undefined;
	if (left.state === 'begun') {
		const step = Math.max(
			0,
			left.cells.findIndex(({ state }) => state === 'here')
		);
		return { ...placeIn(left, step), resumed: true };
	}
	const next = [...rows.slice(at + 1), ...rows.slice(0, at)].find(({ state }) => state !== 'done');
	return next && { ...placeIn(next, 0), resumed: false };
}

function placeIn(row: LessonRow, step: number): Omit<NonNullable<Choices['goOn']>, 'resumed'> {
	return {
		lesson: row.id,
		title: row.cells[step]?.title ?? row.title,
		in: row.title,
		step: step + 1,
		of: row.cells.length
	};
}
