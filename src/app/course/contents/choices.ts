import type { LessonRow } from '../catalog/overview.ts';
import type { StageView } from './stages.ts';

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
	/** The lesson to continue or to take next; undefined once the route is complete. */
	next: LessonRow | undefined;
}

/**
 * What the start page and the contents offer.
 *
 * @param last ID of the lesson that was left last, if any
 */
export function choicesOf(stages: readonly StageView[], last: string | undefined): Choices {
	// Only somebody who is in an optional stage is led on through it.
	const rows = stages
		.filter((stage) => !stage.optional || stage.rows.some(({ id, state }) => id === last && state !== 'new'))
		.flatMap((stage) => stage.rows);
	const goOn = goOnWith(rows, last);
	return {
		...(goOn && { goOn }),
		next: rows.find(({ id, state }) => (goOn ? id === goOn.lesson : state !== 'done'))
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
