// Says what became of a step that an earlier edition of its lesson had.

export interface StepIds {
	id: string;
	/** The step's former IDs. */
	was?: readonly string[];
	/** Those of the former IDs that were only a part of this step. Their ticks and marks don't count for it. */
	merged?: readonly string[];
	/** The IDs of the questions that have moved into this step, by their former `answerKey`. */
	movedAnswers?: Readonly<Record<string, string>>;
}

/** Returns the ID of the step that an address or a recording means today, after renames and merges. */
export const currentStepId = (steps: readonly StepIds[], step: string): string =>
	steps.find(({ was }) => was?.includes(step))?.id ?? step;

/** Returns the ID under which a step's tick counts today. A step that was merged into another keeps its old one. */
export const renamedStepId = (steps: readonly StepIds[], step: string): string =>
	steps.find(({ was, merged }) => was?.includes(step) && !merged?.includes(step))?.id ?? step;

/** Migrates a record whose keys are steps' IDs or `answerKey`s. */
export function withCurrentKeys<T>(values: Readonly<Record<string, T>>, steps: readonly StepIds[]): Record<string, T> {
	const currentKey = (key: string): string => {
		const heir = steps.find(({ movedAnswers = {} }) => Object.hasOwn(movedAnswers, key));
		return heir ? `${heir.id}/${heir.movedAnswers![key]}` : key.replace(/^[^/]*/, (id) => renamedStepId(steps, id));
	};
	return Object.fromEntries(Object.entries(values).map(([key, value]) => [currentKey(key), value]));
}

/**
 * Tells merges from renames. If several steps of one edition have become one, a single one of them stands for it: the
 * one with its ID, or else the last.
 * @param editions the step IDs of each earlier edition
 */
export function withMerges<Step extends StepIds>(
	steps: readonly Step[],
	editions: readonly (readonly string[])[]
): Step[] {
	return steps.map((step) => {
		const merged = editions.flatMap((ids) => {
			const parts = ids.filter((id) => step.was?.includes(id));
			return ids.includes(step.id) ? parts : parts.slice(0, -1);
		});
		return merged.length > 0 ? { ...step, merged: [...new Set(merged)] } : step;
	});
}
