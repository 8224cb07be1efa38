// Finds what keeps a learner from finishing a step, and the action to go back to. The page and the curious learner of
// `lesson test` both use this.
import { isOneOf, OUTAGES, rootOf, type Problem, type UserInput } from '../../view/diagnosis/problem.ts';
import { isRepair } from '../../view/text/faults.ts';
import { checksOf, solutionOf, type Lesson } from '../lesson-types.ts';
import type { CheckState } from '../run/runner.ts';
import { brokenInvariant, firstOpenGoal, hasMovedOn } from '../run/step-state.ts';
import { MAX_SUSPECTS, type Trial, type Verdict } from './blame-trial.ts';
import {
	damageIn,
	isInDoubt,
	isInSettings,
	isInSolution,
	isLoss,
	isOwnFault,
	resemblesSolution,
	type Damage
} from './damage.ts';
import {
	learnerActionsIn,
	matchesAction,
	mayChange,
	progressIn,
	type LearnerAction,
	type StepFacts,
	type TracedFacts
} from './learner-actions.ts';
import { leftOver, waitsUntil } from './left-over.ts';
import { isAbout, isNeededLater, lossKey } from './needs.ts';
import type { StepRun } from './solution-run.ts';

/** An input that a trial has found guilty. */
export interface Blame {
	input: UserInput;
	/** The virtual time to go back to. It's before the input's if more has to be undone, such as the edits before a deploy. */
	backTo: number;
	/** True if the learner's files, which going back keeps, need a correction as well. */
	isInFiles: boolean;
	/** The index of the step that the learner was in at that time. */
	step: number;
}

export interface Obstacle {
	/**
	 * - 'broken': one of the lesson's invariants is broken.
	 * - 'blocking', 'later': the learner has broken something that this step is about, or that a later one needs.
	 * - 'suspected': the learner is stuck, but nothing links the problem to the step.
	 * - 'asked', 'rewound', 'stuck': no problem is known, but a restart of the step helps. A note has asked for it, the
	 *   learner has rewound into an earlier step, or they're stuck.
	 */
	kind: 'broken' | 'blocking' | 'later' | 'suspected' | 'asked' | 'rewound' | 'stuck';
	/** The index of the broken invariant. */
	invariant?: number;
	problem?: Problem;
	blame?: Blame;
	/** True while the trial that may add `blame` is still running. */
	isPending?: true;
}

/** What copies of the cluster have shown. A function returns undefined until its copy has finished. */
export interface Forecast {
	/** Returns the solution's run. */
	runs(): readonly StepRun[] | undefined;
	verdictOf(trial: Trial): Verdict | undefined;
	/** True if waiting won't reach the open goal, or if the step's test has failed. */
	isInVain: boolean;
	/** The index of the invariant whose site hasn't answered in the step's test. */
	failedInvariant?: number | undefined;
}

/** How long the cluster must be quiet before a note that suggests waiting is checked, in virtual ms. */
const QUIET_MS = 3000;
/** The delay before a look-ahead while the swarm is busy, in virtual ms. Being busy doesn't always lead to the goal. */
const BUSY_MS = 15_000;

const isCurrent = (index: number, { lessonState }: StepFacts): boolean =>
	lessonState?.current === index &&
	lessonState.copiedAt === undefined &&
	!(lessonState.steps[index]!.done && hasMovedOn(lessonState, index));

/** Returns true if the page may help in the current step. Projects and incidents must give nothing away. */
const isGuided = ({ project, incident }: Lesson, index: number, facts: StepFacts): boolean =>
	!project && !incident && isCurrent(index, facts);

/** Returns the index of the first goal that the learner still has to reach, or has undone. */
function openGoal(lesson: Lesson, index: number, facts: StepFacts): number | undefined {
	const state = facts.lessonState?.steps[index];
	if (!state || state.done) return leftOver(lesson, index, facts).undone[0];
	return firstOpenGoal(lesson.steps[index]!, state);
}

export const openCheck = (lesson: Lesson, index: number, facts: StepFacts): CheckState | undefined =>
	facts.lessonState!.steps[index]!.checks[openGoal(lesson, index, facts) ?? -1];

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

/** Returns the obstacle in the current step. Returns undefined if there is none, or while a copy has yet to tell. */
export function obstacleIn(
	lesson: Lesson,
	index: number,
	facts: TracedFacts,
	forecast: Forecast
): Obstacle | undefined {
	const state = facts.lessonState?.steps[index];
	const invariant = forecast.failedInvariant ?? brokenInvariant(state);
	if (invariant >= 0 && isCurrent(index, facts)) return brokenObstacle(lesson, index, facts, invariant, forecast);
	if (!state || !isGuided(lesson, index, facts)) return undefined;
	const { isInVain } = forecast;
	const all = damageIn(lesson, index, facts);
	const runs = all.some((one) => isInVain || isInDoubt(lesson, one)) ? forecast.runs() : undefined;
	const run = runs?.[index];
	const isOpen = !state.done || openGoal(lesson, index, facts) !== undefined;
	const news = all.filter((one) => {
		if (!isInDoubt(lesson, one) || (isLoss(rootOf(one)) && state.advised?.includes(one.input.seq))) return false;
		if (runs) return !isOwnFault(lesson, index, one, all, runs);
		// The solution's run takes a few seconds, and most damage is plainly not the step's own.
		return one.cause.step === index && !resemblesSolution(lesson, one.cause);
	});
	const isRelevant = ({ chain }: Damage): boolean => chain.some((fact) => isAbout(lesson, index, fact, run));
	const judge = (kind: Obstacle['kind'], damages: Damage[]) => judged(kind, damages, lesson, index, facts, forecast);
	const blocking = judge('blocking', isOpen ? news.filter(isRelevant) : []);
	if (blocking !== 'harmless') return blocking;
	if (isOpen && isInVain && (run || all.length === 0)) {
		const suspects = isAtDeadEnd(lesson, index, facts) ? all.filter((one) => isSuspect(one, run!)) : [];
		const relevantFirst = [...suspects.filter(isRelevant), ...suspects.filter((one) => !isRelevant(one))];
		const suspected = judge('suspected', relevantFirst);
		if (suspected === undefined || (suspected !== 'harmless' && suspected.blame)) return suspected;
		const restart = restartFor(lesson, index, facts);
		if (restart) return restart;
	}
	if (state.tried && openCheck(lesson, index, facts)?.noteKind === 'restart') return { kind: 'asked' };
	const from = isOpen ? index : index + 1;
	const isNeeded = (one: Damage): boolean =>
		(checksOf(lesson.steps[index]!).length === 0 && isRelevant(one)) ||
		(runs !== undefined && one.chain.length === 1 && isNeededLater(lesson, runs, one.chain[0]!, from));
	const later = judge('later', news.filter(isNeeded));
	return later === 'harmless' ? undefined : later;
}

/**
 * Has the inputs behind some damage tried, and returns the damage of the guilty one, or else the first without blame.
 * Returns undefined until the verdict is known.
 */
function judged(
	kind: Obstacle['kind'],
	damages: Damage[],
	lesson: Lesson,
	step: number,
	facts: StepFacts,
	forecast: Forecast
): Obstacle | 'harmless' | undefined {
	if (damages.length === 0) return 'harmless';
	const isStuck = forecast.isInVain && progressIn(lesson, facts)[step]!.isAttempted;
	const suspects = newestFirst(damages.map(({ input }) => input.t));
	const verdict = forecast.verdictOf({
		step,
		suspects,
		...(kind === 'later' && { mattersLater: true }),
		...(isStuck && { isStuck: true })
	});
	if (verdict?.is !== 'guilty')
		return verdict && (verdict.is === 'harmless' ? verdict.is : { kind, problem: damages[0]! });
	const problem = damages.find(({ input }) => input.t === suspects[verdict.suspect])!;
	return {
		kind: kind === 'later' && verdict.isBlocked ? 'blocking' : kind,
		problem,
		blame: blameOn(problem.input, verdict, facts)
	};
}

function blameOn(
	input: UserInput,
	{ backTo, isInFiles }: Pick<Blame, 'backTo' | 'isInFiles'>,
	{ timeline: { moments } }: StepFacts
): Blame {
	const entry = moments.findLast(({ kind, t, seq }) => kind === 'step' && t <= backTo && seq < input.seq);
	return { input, backTo, isInFiles, step: Number(entry?.text ?? 1) - 1 };
}

const newestFirst = (times: number[]): number[] => [...new Set(times)].sort((a, b) => b - a).slice(0, MAX_SUSPECTS);

/** Says that an invariant is broken. The suspects are the last actions with an effect before it turned false. */
function brokenObstacle(
	lesson: Lesson,
	index: number,
	facts: TracedFacts,
	invariant: number,
	forecast: Forecast
): Obstacle {
	const obstacle: Obstacle = { kind: 'broken', invariant };
	if (lesson.project) return obstacle;
	const { downAt = Infinity } = facts.lessonState!.steps[index]!.always![invariant]!;
	const actions = learnerActionsIn(facts.timeline.moments, facts.cluster.commands).filter(
		(one) =>
			one.t <= downAt &&
			mayChange(one) &&
			(one.command ? (one.command.hasWritten ?? one.command.hasActed) : !isRepair(one.text))
	);
	const suspects = newestFirst(actions.map(({ t }) => t));
	const verdict = forecast.verdictOf({ step: index, suspects, invariant });
	if (verdict?.is !== 'guilty') return { ...obstacle, ...(!verdict && { isPending: true }) };
	const undone = actions.filter(({ t }) => t >= verdict.backTo && t <= suspects[verdict.suspect]!);
	// The lesson's own command may only have brought an earlier mistake to light.
	const { seq, t, text, command } = undone.findLast((one) => !isInSolution(lesson, one)) ?? undone.at(-1)!;
	const problem = damageIn(lesson, index, facts).find((one) => one.input.t === t);
	const input = problem?.input ?? { seq, t, text, isFault: !command };
	return { ...obstacle, ...(problem && { problem }), blame: blameOn(input, verdict, facts) };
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

/** Returns true if the learner has nothing left to try: they've run the step's commands, or been told to wait. */
function isAtDeadEnd(lesson: Lesson, index: number, facts: StepFacts): boolean {
	const hasFailedTest = facts.lessonState!.steps[index]!.testRound !== undefined;
	const isMisled = openCheck(lesson, index, facts)?.noteKind === 'waiting';
	return isMisled || hasFailedTest || progressIn(lesson, facts)[index]!.isAttempted;
}

/** Offers a restart to a learner who is stuck. Returns undefined while the goal's note and the step's text may be enough. */
function restartFor(lesson: Lesson, index: number, facts: StepFacts): Obstacle | undefined {
	const { extra, isFinished, isRetried, lastTriedAt } = progressIn(lesson, facts)[index]!;
	const { steps } = facts.lessonState!;
	const check = openCheck(lesson, index, facts);
	const isMisled = check?.noteKind === 'waiting';
	// Any other note gets its chance first: the learner must have tried again since it appeared.
	if (!isMisled && !(isFinished && lastTriedAt >= (steps[index]!.noteAt ?? 0))) return undefined;
	const isPassedOver = (i: number): boolean => lesson.steps[i]!.isSideTrip === true && !steps[i]!.visited;
	if (steps.slice(0, index).some(({ done }, i) => !done && !isPassedOver(i))) return { kind: 'rewound' };
	// In a challenge, the learner's own changes are attempts at the solution.
	const hasStrayed = extra.length > 0 && !lesson.steps[index]!.challenge;
	if (!(isMisled ? isFinished || hasStrayed : isRetried)) return undefined;
	// A note that says what's missing would contradict "can't tell why".
	return { kind: isMisled || !check?.say ? 'stuck' : 'asked' };
}

/**
 * Returns true if a goal's note would mislead. Its author didn't foresee the damage, unless the mistake is in settings
 * that the learner has written for this step.
 */
export function overrulesNote(obstacle: Obstacle | undefined, index: number, { noteKind }: CheckState): boolean {
	if (obstacle?.kind === 'broken')
		return noteKind === 'waiting' || noteKind === 'restart' || obstacle.blame !== undefined;
	if (!obstacle?.problem || obstacle.kind === 'later') return false;
	if (noteKind === 'waiting' || noteKind === 'restart') return true;
	const { kind, problem, blame } = obstacle;
	return kind === 'blocking' && blame !== undefined && !(isInSettings(problem) && blame.step === index);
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
