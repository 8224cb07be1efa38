import { checksOf, faultOf, solutionOf, type Action, type Lesson, type Step } from '../lesson-types.ts';
import { onlyLooks } from '../script/command-effects.ts';
import { parseCommand } from '../script/parse-command.ts';
import type { CheckState, StepState } from '../run/runner.ts';
import { firstOpenGoal, hasMovedOn, lostGoals } from '../run/step-state.ts';
import { isTurnTaken } from '../turn/turn.ts';
import { activeFaults, type ActiveFault } from '../../view/diagnosis/active-faults.ts';
import type { ClusterView, CommandView } from '../../view/cluster.ts';
import { isRepair } from '../../view/text/faults.ts';
import {
	compareWithSolution,
	learnerActionsIn,
	hasAttempted,
	isOptional,
	matchesAction,
	progressIn,
	showsAction,
	type LearnerAction,
	type StepFacts
} from './learner-actions.ts';
import { ENVIRONMENT, missingRepairs } from './missing-actions.ts';

/** Unfinished work that may break later steps, even though this step's goals have been reached. */
export interface RemainingWork {
	/** Indexes of the goals that the learner reached and then undid. */
	undone: number[];
	/** Commands and faults that still have to run. */
	actions: Action[];
	/** A command of this step that is still running, or one that occupies a terminal that the next step needs. */
	running: CommandView | undefined;
}

/**
 * Maximum time, in virtual ms, for the swarm to react to a change. A goal that is lost later isn't attributed to that
 * change.
 */
const REACTION_MS = 60_000;

export function leftOver(lesson: Lesson, index: number, { cluster, timeline, lessonState }: StepFacts): RemainingWork {
	const step = lesson.steps[index];
	const next = lesson.steps[index + 1];
	const state = lessonState?.steps[index];
	if (!step || !state?.done || hasMovedOn(lessonState!, index)) return { undone: [], actions: [], running: undefined };
	const lost = lostGoals(step, state);
	if (!next) return { undone: lost, actions: [], running: undefined };
	const all = learnerActionsIn(timeline.moments, cluster.commands);
	const history = all.filter((performed) => performed.step === index);
	const solution = solutionOf(step);
	const { own } = compareWithSolution(solution, history);
	// If the learner has worked ahead, their own changes in earlier steps count for this one.
	const ahead = state.wasAhead
		? progressIn(lesson, { cluster, timeline, lessonState }).flatMap((one, i) => (i < index ? one.own : []))
		: [];
	const { done, own: unmatched } = compareWithSolution(solution, [...ahead, ...history]);
	// Only offer the solution's changes if the learner hasn't solved the step in a different way.
	const isFollowing = unmatched.length === 0;
	const isNeeded = (action: Action, i: number): boolean => {
		const doneLater = solution.filter((_, later) => later > i && done[later]);
		if (isOptional(step, action)) return false;
		// The goals are reached, so another spelling has done the job of a card that's meant to fail, too.
		const mayFail = step.blocks.some((one) => one.type === 'command' && one.isMeantToFail && showsAction(one, action));
		if (mayFail && history.some((one) => hasAttempted(one, action))) return false;
		return setsShell(action) || (isFollowing && changes(action) && !isObsolete(action, doneLater, step));
	};
	const missing = solution.filter((action, i) => !done[i] && isNeeded(action, i) && !isWritten(action, step, state));
	const repairs = repairsFor(lesson, index, cluster, all).map((text): Action => ({ type: 'fault', text }));
	const isInTheWay = (command: CommandView): boolean =>
		done.some((performed) => performed?.command === command) ||
		own.some(
			(performed) => performed.command === command && /\bdocker (?:service|stack|swarm|node)\b/.test(performed.text)
		) ||
		solutionOf(next).some((action) => action.type === 'command' && action.node === command.machine);
	return {
		undone: [...new Set([...lost, ...undoneGoals(state, own, history)])],
		actions: [...missing, ...repairs],
		running: cluster.commands.find((command) => command.code === undefined && isInTheWay(command))
	};
}

/** Returns the index of the first goal that the learner still has to reach, or has undone. */
export function openGoal(lesson: Lesson, index: number, facts: StepFacts): number | undefined {
	const state = facts.lessonState?.steps[index];
	if (!state || state.done) return leftOver(lesson, index, facts).undone[0];
	return firstOpenGoal(lesson.steps[index]!, state);
}

export const openCheck = (lesson: Lesson, index: number, facts: StepFacts): CheckState | undefined =>
	facts.lessonState!.steps[index]!.checks[openGoal(lesson, index, facts) ?? -1];

/**
 * Returns true if the page offers to run a left-over action. Other actions run when the learner continues, because they
 * only set up the shell or don't appear in the step.
 */
export function isOffered({ blocks }: Step, action: Action): boolean {
	if (action.type !== 'command') return action.type === 'fault';
	return !setsShell(action) && blocks.some((block) => showsAction(block, action));
}

/** Returns true if the step asks the learner to write this command themselves, and they have done so. */
function isWritten(action: Action, { blocks }: Step, state: StepState): boolean {
	const card = blocks.findLast((block) => showsAction(block, action));
	return card !== undefined && isTurnTaken(card, state);
}

const setsShell = (action: Action): boolean => action.type === 'command' && ENVIRONMENT.test(action.text);

function changes(action: Action): boolean {
	const fault = faultOf(action);
	return fault === undefined ? action.type === 'command' && !onlyLooks(action.text) : !isRepair(fault);
}

/**
 * Returns true if the later actions in `doneLater` make a skipped action obsolete. That is the case if the action is a
 * hidden preparation, or if it updates the same service or node.
 */
function isObsolete(action: Action, doneLater: readonly Action[], step: Step): boolean {
	if (action.type !== 'command' || !doneLater.some(changes)) return false;
	const isShown = step.blocks.some((block) => showsAction(block, action));
	const updated = updatedBy(action);
	return !isShown || (updated !== undefined && doneLater.some((later) => updatedBy(later) === updated));
}

/** Returns the name of the service or node that a command updates, or undefined for other actions. */
function updatedBy(action: Action): string | undefined {
	const programs = action.type === 'command' ? parseCommand(action.text) : [];
	const update = programs.findLast(({ name }) => /^docker (?:service|node) (?:update|scale|rollback)$/.test(name));
	return update?.operands[0]?.split('=')[0];
}

/**
 * Returns the indexes of the goals that the learner undid with actions outside the solution. Goals that become false
 * for other reasons still count as reached.
 */
function undoneGoals(
	{ checks }: StepState,
	own: readonly LearnerAction[],
	history: readonly LearnerAction[]
): number[] {
	const doneAt = Math.max(...checks.map(({ at }) => at ?? 0));
	return checks.flatMap(({ lostAt }, index) => {
		if (lostAt === undefined) return [];
		const cause = history.findLast((performed) => performed.t <= lostAt && !onlyLooks(performed.text));
		return cause && own.includes(cause) && cause.t >= doneAt && lostAt - cause.t < REACTION_MS ? [index] : [];
	});
}

/** For each kind of outage, a pattern that matches the faults that cause it. */
const CAUSES: Readonly<Record<ActiveFault['kind'], RegExp>> = {
	power: /^power off/,
	daemon: /^(?:stop|kill)\b/,
	paused: /^pause/,
	disk: /^fill/,
	swarm: /^clock/,
	clock: /^clock/,
	port: /^block/,
	partition: /^partition/,
	link: /^(?:cut|delay|drop (?!raft|call))/,
	loss: /^drop (?:raft|call)/,
	registry: /^registry/,
	internet: /^internet/
};

/**
 * Returns the repairs needed before the next step. Repairs from the step's solution take priority over repairs for the
 * learner's extra faults.
 */
function repairsFor(lesson: Lesson, index: number, cluster: ClusterView, history: readonly LearnerAction[]): string[] {
	const broken = activeFaults(cluster);
	if (broken.length === 0) return [];
	const faults = history.filter(({ command }) => !command);
	const inStep = (at: number): LearnerAction[] => faults.filter(({ step }) => step === at);
	const shown = missingRepairs(
		lesson.steps[index]!,
		inStep(index).map(({ text }) => text)
	);
	if (shown.length > 0) return shown;
	const unplanned = lesson.steps.flatMap((step, at) => unplannedFaults(step, inStep(at)));
	return broken.flatMap((one) => {
		const names = 'machine' in one ? [one.machine, 'leader'] : undefined;
		const isAbout = (text: string): boolean => !names || text.split(/\s+/).some((word) => names.includes(word));
		const cause = faults.findLast(({ text }) => CAUSES[one.kind].test(text) && !isRepair(text) && isAbout(text));
		return cause && unplanned.includes(cause) ? [one.undo] : [];
	});
}

/**
 * Returns the learner's faults that aren't part of a solution. A fault with the same verb can substitute for a
 * solution's fault, such as `power off mgr1` for `power off leader`.
 */
function unplannedFaults(step: Step, faults: readonly LearnerAction[]): LearnerAction[] {
	const verbOf = (text: string): string | undefined => (isRepair(text) ? undefined : text.split(' ')[0]);
	const unused = solutionOf(step).filter((action) => !faults.some((fault) => matchesAction(fault, action)));
	const spare = unused.flatMap((action) => faultOf(action) ?? []).map(verbOf);
	return faults.filter((fault) => {
		if (isRepair(fault.text) || step.solutions.some(({ actions }) => actions.some((one) => matchesAction(fault, one))))
			return false;
		const at = spare.indexOf(verbOf(fault.text));
		if (at >= 0) spare.splice(at, 1);
		return at < 0;
	});
}

/**
 * Returns the virtual time until which the learner only needs to wait, or 0 if unknown. This applies once they reach a
 * wait in the solution, or its end.
 */
export function waitsUntil(step: Step, index: number, { cluster, timeline }: StepFacts): number {
	const solution = solutionOf(step);
	const history = learnerActionsIn(timeline.moments, cluster.commands).filter((performed) => performed.step === index);
	const { done } = compareWithSolution(solution, history);
	const last = done.findLastIndex((performed) => performed !== undefined);
	const performed = done[last];
	if (!performed || (performed.command && performed.command.code !== 0)) return 0;
	// Give no estimate after a file edit or a skipped change, because the cluster may then differ from the solution's.
	if (solution.slice(0, last).some((action, i) => action.type === 'change' || (!done[i] && changes(action)))) return 0;
	const [following, ...rest] = solution.slice(last + 1);
	const end =
		(performed.command?.endedAt ?? performed.t) + (following?.type === 'wait' && !following.until ? following.ms : 0);
	const isFinished = solution.every((action, i) => done[i] ?? action.type === 'wait');
	return isFinished && rest.length === 0 ? end + Math.max(0, ...checksOf(step).map(({ withinMs }) => withinMs)) : end;
}
