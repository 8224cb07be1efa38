// Decides when to find out on a copy whether waiting reaches the open goal.
import type { Lesson } from '../lesson-types.ts';
import { learnerActionsIn, mayChange, progressIn, type StepFacts } from './learner-actions.ts';
import { openGoal, waitsUntil } from './left-over.ts';

/** How long the cluster must be quiet before a note that suggests waiting is checked, in virtual ms. */
const QUIET_MS = 3000;
/** The delay before a look-ahead while the swarm is busy, in virtual ms. Being busy doesn't always lead to the goal. */
const BUSY_MS = 15_000;

/**
 * Returns the virtual time at which to look ahead, to find out whether waiting helps. Returns undefined if the answer
 * doesn't matter, because the learner isn't being asked to wait and still has commands to run.
 * @param isUnderWay true if a command or the swarm is busy
 */
export function doubtsAt(lesson: Lesson, index: number, facts: StepFacts, isUnderWay: boolean): number | undefined {
	const state = facts.lessonState?.steps[index];
	const goal = openGoal(lesson, index, facts);
	if (!state || goal === undefined || lesson.incident || facts.lessonState?.current !== index) return undefined;
	const check = state.checks[goal]!;
	// A countdown is only shown once a copy has confirmed it.
	if (check.waitsUntil) return 0;
	if (!state.tried) return undefined;
	const actions = learnerActionsIn(facts.timeline.moments, facts.cluster.commands);
	const progress = progressIn(lesson, facts);
	if (!(check.noteKind === 'waiting' || progress[index]!.isAttempted || state.repeats)) return undefined;
	const last = Math.max(state.enteredAt, ...actions.map(({ t, command }) => Math.max(t, command?.endedAt ?? 0)));
	if (state.repeats || progress.some(({ own }) => own.length > 0)) return last + (isUnderWay ? BUSY_MS : QUIET_MS);
	// Looking ahead is expensive, so trust the solution's timing as long as the learner has only followed it.
	const expected = progress[index]!.isInOrder ? waitsUntil(lesson.steps[index]!, index, facts) : 0;
	return isUnderWay ? undefined : Math.max(last + QUIET_MS, expected);
}

/**
 * Returns a key that stays the same as long as the result of a look-ahead is valid. Commands that only read don't change
 * it.
 */
export function lookAheadKey(lesson: Lesson, index: number, facts: StepFacts): string {
	const changes = learnerActionsIn(facts.timeline.moments, facts.cluster.commands).filter(mayChange);
	// A running command can still get input, such as a password or Ctrl-C, which the look-ahead didn't foresee.
	const ended = changes.filter(({ command }) => command?.code !== undefined);
	return [index, openGoal(lesson, index, facts), changes.length, ended.length].join(' ');
}
