// Decides where "Restart this step" leads: to the learner's own start of the step, or to the end of our solutions.
import { isFileInput } from '../../world/file-inputs.ts';
import type { Input } from '../../world/recording.ts';
import type { Lesson } from '../lesson-types.ts';
import { entersStep } from '../run/test-marks.ts';
import { learnerActionsIn, mayChange, type StepFacts } from './learner-actions.ts';
import { openCheck } from './left-over.ts';
import type { Obstacle } from './finding.ts';
import type { UndoableAction } from './undoable-action.ts';

/**
 * Returns the point just after the learner entered a step, for the last time before they did anything in it or in a
 * later one. Returns undefined if they've never entered it.
 */
export function ownStart(inputs: readonly Input[], { steps }: Lesson, index: number): UndoableAction | undefined {
	let current = -1;
	let entry = -1;
	for (const [i, input] of inputs.entries()) {
		if (entersStep(input)) {
			current = steps.findIndex(({ id }) => id === input.step);
			if (current === index) entry = i;
		} else if (entry >= 0 && current >= index && isWork(input)) break;
	}
	const t = inputs[entry]?.t;
	return t === undefined ? undefined : { t, before: inputs.slice(0, entry + 1).filter((input) => input.t === t) };
}

/** Returns false after a jump to a step, because the earlier steps' `export` is then only typed once it has begun. */
export const hasTypedBefore = (inputs: readonly Input[], start: UndoableAction): boolean =>
	inputs.some(({ type, t }) => type === 'key' && t < start.t);

const isWork = (input: Input): boolean =>
	isFileInput(input) ||
	['run', 'fault', 'browse'].includes(input.type) ||
	(input.type === 'key' && /[\r\n]/.test(input.data));

/**
 * Returns false if the trouble was probably there when the learner began the step, so that only our solutions to the
 * earlier steps get them out of it. Projects never use those, because they would replace the learner's design.
 * @param hasRestarted true if the learner has already restarted this step
 */
export function ownStartHelps(
	{ kind, problem, invariant }: Obstacle,
	lesson: Lesson,
	facts: StepFacts,
	hasRestarted: boolean
): boolean {
	const { lessonState, timeline, cluster } = facts;
	const index = lessonState?.current ?? 0;
	if (lesson.project || index === 0) return true;
	const own = learnerActionsIn(timeline.moments, cluster.commands).filter((one) => one.step >= index && mayChange(one));
	const downAt = lessonState!.steps[index]!.always?.[invariant ?? -1]?.downAt;
	const since = problem?.input?.t ?? downAt ?? Infinity;
	// A note that asks for a restart names a mistake in this step, which the learner may make twice.
	const isMistake = kind === 'asked' && openCheck(lesson, index, facts)?.noteKind === 'restart';
	return own.length > 0 && own[0]!.t <= since && kind !== 'rewound' && (isMistake || !hasRestarted);
}
