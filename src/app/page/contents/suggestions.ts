import type { LessonRow } from '../../catalog/overview.ts';
import { unfinishedWork, type SavedWork } from './review.ts';
import type { StageView } from './stages.ts';

export interface Suggestions {
	/** The lesson and step at which a returning learner should continue. */
	goOn?: {
		lesson: string;
		title: string;
		/** The lesson's title. */ in: string;
		step: number;
		of: number;
		resumed: boolean;
	};
	/** The lesson to continue or to start next, or undefined if the course is complete. */
	next: LessonRow | undefined;
	/** The other unfinished lessons, most recent first. */
	others?: LessonRow[];
	/** The lesson after the most recently finished lesson. Only set if the main suggestion is unfinished work instead. */
	following?: LessonRow;
}

/**
 * Chooses the lessons to suggest on the start and contents pages. Unfinished work takes priority.
 * @param last ID of the most recently visited lesson, if any
 */
export function suggestLessons(
	stages: readonly StageView[],
	last: string | undefined,
	works: readonly SavedWork[]
): Suggestions {
	const all = stages.flatMap((stage) => stage.rows);
	const unfinished = unfinishedWork(works, last).flatMap((id) => all.find((row) => row.id === id) ?? []);
	// Skip optional stages, unless the learner's last lesson was in that stage.
	const rows = stages
		.filter((stage) => !stage.optional || stage.rows.some(({ id, state }) => id === last && state !== 'new'))
		.flatMap((stage) => stage.rows);
	const isNew = (row: LessonRow): boolean => row.state === 'new' && !unfinished.includes(row);
	const at = rows.findIndex((row) => row.id === last && row.state !== 'new' && !unfinished.includes(row));
	// Learners jump to incidents from the end of a lesson. After an incident, continue from the furthest regular lesson
	// that they started.
	const from = rows[at]?.difficulty ? rows.findLastIndex((row) => !row.difficulty && row.state !== 'new') : at;
	const after = (from < 0 ? at : from) + 1;
	const following = at < 0 ? undefined : [...rows.slice(after), ...rows.slice(0, after)].find(isNew);

	const [open, ...others] = unfinished;
	if (open) {
		const left = works.find(({ entry }) => entry.id === open.id)?.progress.step;
		const step = Math.max(
			0,
			open.cells.findIndex(({ id }) => id === left)
		);
		return { goOn: { ...positionIn(open, step), resumed: true }, next: open, others, ...(following && { following }) };
	}
	return following
		? { goOn: { ...positionIn(following, 0), resumed: false }, next: following }
		: { next: rows.find(isNew) };
}

function positionIn(row: LessonRow, step: number): Omit<NonNullable<Suggestions['goOn']>, 'resumed'> {
	return {
		lesson: row.id,
		title: row.cells[step]?.title ?? row.title,
		in: row.title,
		step: step + 1,
		of: row.cells.length
	};
}
