import { checksOf, solutionOf, type Action, type Lesson, type Step } from '../../../core/lesson/lesson-types.ts';
import { isReadOnlyCommand } from '../../../core/lesson/script/read-only-commands.ts';
import type { LessonState, StepState } from '../../../core/lesson/run/runner.ts';
import { lostGoals } from '../../../core/lesson/run/step-state.ts';
import { isTurnTaken } from '../../../core/lesson/turn/turn.ts';
import { activeFaults, type ActiveFault } from '../../../core/view/diagnosis/active-faults.ts';
import type { ClusterView, CommandView } from '../../../core/view/cluster.ts';
import { isRepair } from '../../../core/view/text/faults.ts';
import type { Timeline } from '../../simulation/session/timeline.ts';
import { compare, deedsIn, faultOf, isDeedOf, type Deed } from './deeds.ts';
import { ENVIRONMENT, missingRepairs } from './left-out.ts';

interface Facts {
	cluster: ClusterView;
	timeline: Pick<Timeline, 'moments'>;
	lessonState: LessonState | undefined;
}

/** What would keep the following steps from working, although the goals have been reached. */
export interface LeftOver {
	/** Indexes of the goals that the learner has undone again. */
	undone: number[];
	/** Commands and faults that still have to run. */
	actions: Action[];
	/** A command that isn't finished, or has a terminal that the next step needs. */
	running: CommandView | undefined;
}

/** Virtual milliseconds in which the swarm has reacted to a change. A goal that's lost later has another reason. */
const REACTION_MS = 60_000;

export function leftOver(lesson: Lesson, index: number, { cluster, timeline, lessonState }: Facts): LeftOver {
	const step = lesson.steps[index];
	const next = lesson.steps[index + 1];
	const state = lessonState?.steps[index];
	if (!step || !state?.done || lessonState?.steps[index + 1]?.visited)
		return { undone: [], actions: [], running: undefined };
	const lost = lostGoals(step, state);
	if (!next) return { undone: lost, actions: [], running: undefined };
	const all = deedsIn(timeline.moments, cluster.commands);
	const deeds = all.filter((deed) => deed.step === index);
	const solution = solutionOf(step);
	const { done, own } = compare(solution, deeds);
	// Somebody who has found another way doesn't need the solution's changes.
	const isFollowing = own.length === 0;
	const isNeeded = (action: Action, i: number): boolean => {
		const doneLater = solution.filter((_, later) => later > i && done[later]);
		return setsShell(action) || (isFollowing && changes(action) && !isOvertaken(action, doneLater, step));
	};
	const missing = solution.filter((action, i) => !done[i] && isNeeded(action, i) && !isWritten(action, step, state));
	const repairs = repairsFor(lesson, index, cluster, all).map((text): Action => ({ type: 'fault', text }));
	const isInTheWay = (command: CommandView): boolean =>
		done.some((deed) => deed?.command === command) ||
		own.some((deed) => deed.command === command && /\bdocker (?:service|stack|swarm|node)\b/.test(deed.text)) ||
		solutionOf(next).some((action) => action.type === 'command' && action.node === command.machine);
	return {
		undone: [...new Set([...lost, ...undoneGoals(state, own, deeds)])],
		actions: [...missing, ...repairs],
		running: cluster.commands.find((command) => command.code === undefined && isInTheWay(command))
	};
}

/** Whether the step asks for this command in words, and the learner has written their own version of it. */
function isWritten(action: Action, { blocks }: Step, state: StepState): boolean {
	if (action.type !== 'command') return false;
	const card = blocks.findLast(
		(block) => block.type === 'command' && block.command.text === action.text && block.command.node === action.node
	);
	return card !== undefined && isTurnTaken(card, state);
}

const setsShell = (action: Action): boolean => action.type === 'command' && ENVIRONMENT.test(action.text);

function changes(action: Action): boolean {
	const fault = faultOf(action);
	return fault === undefined ? action.type === 'command' && !isReadOnlyCommand(action.text) : !isRepair(fault);
}

/** Whether it would undo what the learner has run of the later actions. What a step doesn't show only leads up to those. */
function isOvertaken(action: Action, doneLater: readonly Action[], step: Step): boolean {
	if (action.type !== 'command' || !doneLater.some(changes)) return false;
	const isShown = step.blocks.some((block) => block.type === 'command' && block.command.text === action.text);
	const updated = updatedBy(action);
	return !isShown || (updated !== undefined && doneLater.some((later) => updatedBy(later) === updated));
}

/** The name of the service or node whose settings a command changes. */
function updatedBy(action: Action): string | undefined {
	if (action.type !== 'command' || !/\bdocker (?:service|node) (?:update|scale|rollback)\b/.test(action.text))
		return undefined;
	return action.text.trim().split(/\s/).at(-1)!.split('=')[0];
}

/** Some goals stop being true by themselves, or through the step's own commands. Those stay reached. */
function undoneGoals({ checks }: StepState, own: readonly Deed[], deeds: readonly Deed[]): number[] {
	const doneAt = Math.max(...checks.map(({ at }) => at ?? 0));
	return checks.flatMap(({ lostAt }, index) => {
		if (lostAt === undefined) return [];
		const cause = deeds.findLast((deed) => deed.t <= lostAt && !isReadOnlyCommand(deed.text));
		return cause && own.includes(cause) && cause.t >= doneAt && lostAt - cause.t < REACTION_MS ? [index] : [];
	});
}

/** How the faults begin that cause each kind of trouble. */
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

/** The step's own repairs, and those for what the learner has broken besides. */
function repairsFor(lesson: Lesson, index: number, cluster: ClusterView, deeds: readonly Deed[]): string[] {
	const broken = activeFaults(cluster);
	if (broken.length === 0) return [];
	const faults = deeds.filter(({ command }) => !command);
	const inStep = (at: number): Deed[] => faults.filter(({ step }) => step === at);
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

/** A fault of the same kind can take the place of the solution's: `power off mgr1` for `power off leader`. */
function unplannedFaults(step: Step, faults: readonly Deed[]): Deed[] {
	const verbOf = (text: string): string | undefined => (isRepair(text) ? undefined : text.split(' ')[0]);
	const unused = solutionOf(step).filter((action) => !faults.some((fault) => isDeedOf(fault, action)));
	const spare = unused.flatMap((action) => faultOf(action) ?? []).map(verbOf);
	return faults.filter((fault) => {
		if (isRepair(fault.text) || step.solutions.some(({ actions }) => actions.some((one) => isDeedOf(fault, one))))
			return false;
		const at = spare.indexOf(verbOf(fault.text));
		if (at >= 0) spare.splice(at, 1);
		return at < 0;
	});
}

/** Until when the step needs nothing but time, because the learner has got to a wait in its solution, or to the end. */
export function waitsUntil(step: Step, index: number, { cluster, timeline }: Facts): number {
	const solution = solutionOf(step);
	const deeds = deedsIn(timeline.moments, cluster.commands).filter((deed) => deed.step === index);
	const { done } = compare(solution, deeds);
	const last = done.findLastIndex((deed) => deed !== undefined);
	const deed = done[last];
	if (!deed || (deed.command && deed.command.code !== 0)) return 0;
	// After an edit, the solution's command can deploy anything. Then only the swarm and the goals know if waiting helps.
	if (solution.slice(0, last).some((action, i) => action.type === 'change' || (!done[i] && changes(action)))) return 0;
	const [following, ...rest] = solution.slice(last + 1);
	const end = (deed.command?.endedAt ?? deed.t) + (following?.type === 'wait' && !following.until ? following.ms : 0);
	const isFinished = solution.every((action, i) => done[i] ?? action.type === 'wait');
	return isFinished && rest.length === 0 ? end + Math.max(0, ...checksOf(step).map(({ withinMs }) => withinMs)) : end;
}

export { missingRepairs };
