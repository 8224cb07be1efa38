// Finds what keeps a learner from finishing a step, and the action to go back to. The page and the curious learner of
// `lesson test` both use this.
import { isOneOf, OUTAGES, rootOf } from '../../view/diagnosis/problem.ts';
import { checksOf, solutionOf, type Lesson } from '../lesson-types.ts';
import type { CheckState } from '../run/runner.ts';
import { firstOpenGoal } from '../run/step-state.ts';
import { onlyLooks } from '../script/command-effects.ts';
import { damageIn, isInDoubt, isInSettings, isLoss, isOwnFault, resemblesSolution, type Damage } from './damage.ts';
import {
	learnerActionsIn,
	matchesAction,
	progressIn,
	type LearnerAction,
	type StepFacts,
	type TracedFacts
} from './learner-actions.ts';
import { leftOver, waitsUntil } from './left-over.ts';
import { isAbout, isNeededLater, lossKey, redeploys } from './needs.ts';
import type { StepRun } from './solution-run.ts';

export type Obstacle =
	/**
	 * The learner has broken something that this step is about (`blocking`), or that a `later` one needs. It's only
	 * `suspected` if the learner is stuck, but nothing links it to the step.
	 */
	| { kind: 'blocking' | 'later' | 'suspected'; damage: Damage }
	/**
	 * No cause is known, but a restart of the step helps: a note has `asked` for it, the learner has `rewound` into an
	 * earlier step, or they're `stuck`.
	 */
	| { kind: 'asked' | 'rewound' | 'stuck'; damage?: undefined };

/** How long the cluster must be quiet before a note that suggests waiting is checked, in virtual ms. */
const QUIET_MS = 3000;
/** The delay before a look-ahead while the swarm is busy, in virtual ms. Being busy doesn't always lead to the goal. */
const BUSY_MS = 15_000;

/** Returns true for faults and for commands that can change something, even if they failed halfway. */
const mayChange = ({ command }: LearnerAction): boolean => !command || !onlyLooks(command.line);

/** Returns true if the page may help in the current step. Projects and incidents must give nothing away. */
const isGuided = ({ project, incident }: Lesson, index: number, { lessonState }: StepFacts): boolean =>
	!project &&
	!incident &&
	lessonState?.current === index &&
	lessonState.copiedAt === undefined &&
	!(lessonState.steps[index]!.done && lessonState.steps[index + 1]?.visited);

/** Returns the index of the first goal that the learner still has to reach, or has undone. */
function openGoal(lesson: Lesson, index: number, facts: StepFacts): number | undefined {
	const state = facts.lessonState?.steps[index];
	if (!state || state.done) return leftOver(lesson, index, facts).undone[0];
	return firstOpenGoal(lesson.steps[index]!, state);
}

export const openCheck = (lesson: Lesson, index: number, facts: StepFacts): CheckState | undefined =>
	facts.lessonState!.steps[index]!.checks[openGoal(lesson, index, facts) ?? -1];

/** Returns true if `obstacleIn` needs the solution's run, to tell the learner's damage from the lesson's own. */
export function needsRuns(lesson: Lesson, index: number, facts: TracedFacts, isInVain: boolean): boolean {
	return (
		isGuided(lesson, index, facts) && damageIn(lesson, index, facts).some((one) => isInVain || isInDoubt(lesson, one))
	);
}

/**
 * Returns the virtual time at which to look ahead, to find out whether waiting helps. Returns undefined if the answer
 * doesn't matter, because the learner isn't being asked to wait and still has commands to run.
 * @param isUnderWay true if a command or the swarm is busy
 */
export function doubtsAt(lesson: Lesson, index: number, facts: StepFacts, isUnderWay: boolean): number | undefined {
	const state = facts.lessonState?.steps[index];
	const goal = openGoal(lesson, index, facts);
	if (!state?.tried || goal === undefined || lesson.incident || facts.lessonState?.current !== index) return undefined;
	const check = state.checks[goal]!;
	const actions = learnerActionsIn(facts.timeline.moments, facts.cluster.commands);
	const progress = progressIn(lesson, facts);
	if (check.waitsUntil || !(check.noteKind === 'waiting' || progress[index]!.isAttempted)) return undefined;
	const last = Math.max(state.enteredAt, ...actions.map(({ t, command }) => Math.max(t, command?.endedAt ?? 0)));
	if (progress.some(({ own }) => own.length > 0)) return last + (isUnderWay ? BUSY_MS : QUIET_MS);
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

/**
 * Returns the obstacle in the current step, if there is one.
 * @param runs the solution's run, or undefined if it isn't known yet
 * @param isInVain true if waiting won't reach the open goal, or if the step's test has failed
 */
export function obstacleIn(
	lesson: Lesson,
	index: number,
	facts: TracedFacts,
	runs: readonly StepRun[] | undefined,
	isInVain: boolean
): Obstacle | undefined {
	if (!isGuided(lesson, index, facts)) return undefined;
	const step = lesson.steps[index]!;
	const state = facts.lessonState!.steps[index]!;
	const run = runs?.[index];
	const isOpen = !state.done || openGoal(lesson, index, facts) !== undefined;
	// If one of the lesson's own commands fails, the learner's other changes are the likelier cause.
	const all = damageIn(lesson, index, facts).sort((a, b) => Number(a.isPlanned) - Number(b.isPlanned));
	const news = all.filter((one) => {
		if (!isInDoubt(lesson, one) || (isLoss(rootOf(one)) && state.advised?.includes(one.input.seq))) return false;
		if (run) return !isOwnFault(lesson, index, one, all, runs);
		// The solution's run takes a few seconds, and most damage is plainly not the step's own.
		return one.cause.step === index && !resemblesSolution(lesson, one.cause);
	});
	const isRelevant = ({ chain }: Damage): boolean => chain.some((fact) => isAbout(lesson, index, fact, run));
	const blocking = news.find((one) => isRelevant(one) && !isToBeCreated(lesson, index, facts, one, run));
	if (blocking && (isOpen || checksOf(step).length === 0)) return { kind: 'blocking', damage: blocking };
	if (isOpen && isInVain && (run || all.length === 0)) {
		const suspects = all.filter((one) => isSuspect(one, run!)).sort((a, b) => b.input.seq - a.input.seq);
		const found = deadEnd(lesson, index, facts, suspects.find(isRelevant) ?? suspects[0]);
		if (found) return found;
	}
	if (state.tried && openCheck(lesson, index, facts)?.noteKind === 'restart') return { kind: 'asked' };
	const from = isOpen ? index : index + 1;
	const later = runs && news.find(({ chain }) => chain.length === 1 && isNeededLater(lesson, runs, chain[0]!, from));
	return later && { kind: 'later', damage: later };
}

/** Returns true if the step has yet to create what the learner has removed, so they're only starting over. */
function isToBeCreated(lesson: Lesson, index: number, facts: StepFacts, damage: Damage, run?: StepRun): boolean {
	const root = rootOf(damage);
	if (!isLoss(root)) return false;
	const { t } = damage.input;
	// Until the run is known, any earlier change in this step may have created the object.
	if (!run)
		return learnerActionsIn(facts.timeline.moments, facts.cluster.commands).some(
			(one) => one.step === index && one.t < t && mayChange(one)
		);
	const step = lesson.steps[index]!;
	if (run.atStart.includes(lossKey(root))) return step.challenge && redeploys(step, root);
	const { checks } = facts.lessonState!.steps[index]!;
	return !run.atEnd.includes(lossKey(root)) || !checks.some(({ at = Infinity }) => at <= t);
}

/** Returns true if the solution ends the step without this problem, and has the object that it's about. */
function isSuspect(damage: Damage, { atStart, atEnd, faults, lasting }: StepRun): boolean {
	const root = rootOf(damage);
	const key = lossKey(root);
	if (lasting.includes(key) || (damage.isPlanned && (faults.includes(key) || isOneOf(OUTAGES, root)))) return false;
	const isOfService = isInSettings(damage) || isOneOf(['scaledToZero', 'detached', 'unpublished'], root);
	const object = isOfService ? lossKey({ kind: 'noService', name: root.name }) : isLoss(root) && key;
	return !object || atStart.includes(object) || atEnd.includes(object);
}

/** Explains why the learner is stuck. Returns undefined while the goal's note and the step's text may be enough. */
function deadEnd(lesson: Lesson, index: number, facts: StepFacts, damage: Damage | undefined): Obstacle | undefined {
	const { extra, isAttempted, isFinished, isRetried, lastTriedAt } = progressIn(lesson, facts)[index]!;
	const { steps } = facts.lessonState!;
	const check = openCheck(lesson, index, facts);
	const isMisled = check?.noteKind === 'waiting';
	const hasFailedTest = steps[index]!.testRound !== undefined;
	if (damage && (isMisled || isAttempted || hasFailedTest)) return { kind: 'suspected', damage };
	// Any other note gets its chance first: the learner must have tried again since it appeared.
	if (!isMisled && !(isFinished && lastTriedAt >= (steps[index]!.noteAt ?? 0))) return undefined;
	if (steps.slice(0, index).some(({ done }) => !done)) return { kind: 'rewound' };
	// In a challenge, the learner's own changes are attempts at the solution.
	const hasStrayed = extra.length > 0 && !lesson.steps[index]!.challenge;
	return (isMisled ? isFinished || hasStrayed : isRetried) ? { kind: 'stuck' } : undefined;
}

/**
 * Returns true if a goal's note would mislead. Its author didn't foresee the damage, unless the mistake is in settings
 * that the learner has written for this step.
 */
export function overrulesNote(obstacle: Obstacle | undefined, index: number, { noteKind }: CheckState): boolean {
	if (!obstacle?.damage || obstacle.kind === 'later') return false;
	if (noteKind === 'waiting' || noteKind === 'restart') return true;
	return obstacle.kind === 'blocking' && !(isInSettings(obstacle.damage) && obstacle.damage.cause.step === index);
}

/** Returns the first of this step's commands and faults that the learner ran in the step before it. */
export function firstEarlyAction(lesson: Lesson, index: number, facts: StepFacts): LearnerAction | undefined {
	const solution = solutionOf(lesson.steps[index]!);
	// If the step edits a file, the same command did something else before that.
	if (solution.some(({ type }) => type === 'change')) return undefined;
	return progressIn(lesson, facts)[index - 1]?.extra.find((one) =>
		solution.some((action) => matchesAction(one, action))
	);
}
