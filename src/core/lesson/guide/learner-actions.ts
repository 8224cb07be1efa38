import { firstUnfilledPlaceholder } from '../script/placeholders.ts';
import { isSameCommand } from '../script/same-command.ts';
import { faultOf, solutionOf, type Action, type Block, type Lesson, type Step } from '../lesson-types.ts';
import type { LessonState } from '../run/runner.ts';
import { onlyLooks, programsIn } from '../script/command-effects.ts';
import type { ClusterView, CommandView, SeenEvent } from '../../view/cluster.ts';
import type { UserInput } from '../../view/diagnosis/problem.ts';

/** The start of a command or step, or a fault. `text` is the command line, the step's number or the fault. */
export interface Milestone {
	t: number;
	seq: number;
	kind: 'command' | 'step' | 'fault';
	text: string;
}

/** Returns the milestones among some trace events. The page has them in its timeline. */
export const milestonesIn = (events: readonly SeenEvent[]): Milestone[] =>
	events.flatMap((event): Milestone[] => {
		const { t, seq } = event;
		if (event.type === 'command') return [{ t, seq, kind: 'command', text: event.line }];
		if (event.type === 'fault') return [{ t, seq, kind: 'fault', text: event.text }];
		return event.type === 'lesson.step' ? [{ t, seq, kind: 'step', text: String(event.number) }] : [];
	});

/** What the page knows about the present. */
export interface StepFacts {
	cluster: ClusterView;
	timeline: { moments: readonly Milestone[] };
	lessonState: LessonState | undefined;
}

/** `StepFacts` with the retained trace, which a diagnosis needs. */
export type TracedFacts = StepFacts & { events: readonly SeenEvent[] };

/** A command that the learner ran, or a fault that they injected. */
export interface LearnerAction {
	t: number;
	seq: number;
	/** Index of the step that the learner was reading. */
	step: number;
	/** The command, or undefined if the action is a fault. */
	command: CommandView | undefined;
	text: string;
}

/** Returns all commands and faults in a lesson's timeline, in chronological order. */
export function learnerActionsIn(moments: readonly Milestone[], commands: readonly CommandView[]): LearnerAction[] {
	let step = 0;
	let count = 0;
	return moments.flatMap(({ kind, t, seq, text }): LearnerAction[] => {
		if (kind === 'step') step = Number(text) - 1;
		if (kind === 'fault') return [{ t, seq, step, command: undefined, text }];
		const command = kind === 'command' ? commands[count++] : undefined;
		// Skip `fault` commands, because the resulting fault has its own timeline entry.
		return command && !command.line.startsWith('fault ') ? [{ t, seq, step, command, text: command.line }] : [];
	});
}

const unquoted = (line: string): string => line.replace(/["']/g, '');

export function matchesAction({ command, text }: LearnerAction, action: Action): boolean {
	if (!command) return text === faultOf(action);
	return (
		action.type === 'command' && action.node === command.machine && isSameCommand(unquoted(text), unquoted(action.text))
	);
}

/** Returns true if both are faults, or if they share a program such as `docker node update`, with any arguments. */
export function resemblesAction({ command }: LearnerAction, action: Action): boolean {
	if (!command) return faultOf(action) !== undefined;
	if (action.type !== 'command') return false;
	const names = programsIn(action.text).map(({ name }) => name);
	return programsIn(command.line).some(({ name }) => names.includes(name));
}

/** The result of `onlyLooks` for each command. A long session has more lines than that function's own cache holds. */
const looks = new WeakMap<CommandView, boolean>();

/**
 * Returns true if the action may have changed the cluster. This includes commands interrupted by Ctrl-C (exit code
 * 130), which only stops the client from waiting.
 */
function isChange({ command }: LearnerAction): boolean {
	if (!command) return true;
	if (![undefined, 0, 130].includes(command.code)) return false;
	if (!looks.has(command)) looks.set(command, onlyLooks(command.line));
	return !looks.get(command);
}

/** Returns true for faults and for commands that can change something, even if they failed halfway. */
export const mayChange = ({ command }: LearnerAction): boolean => !command || !onlyLooks(command.line);

/**
 * Returns the learner's other changes that going back to before an input would undo.
 * @param since the virtual time to go back to, if the edits before the input have to be undone too
 */
export function changesSince(
	input: UserInput,
	{ timeline, cluster }: Omit<StepFacts, 'lessonState'>,
	since = input.t
): LearnerAction[] {
	const actions = learnerActionsIn(timeline.moments, cluster.commands);
	const own = actions.find(({ seq }) => seq >= input.seq);
	return actions.filter((one) => one.t >= since && one !== own && isChange(one));
}

/**
 * Matches the learner's actions against a solution.
 * @returns `done`, the learner's action for each solution action, and `own`, the learner's changes that aren't in the
 * solution
 */
export function compareWithSolution(
	actions: readonly Action[],
	history: readonly LearnerAction[]
): { done: (LearnerAction | undefined)[]; own: LearnerAction[] } {
	const done = actions.map((): LearnerAction | undefined => undefined);
	const own: LearnerAction[] = [];
	for (const performed of history) {
		const same = actions.flatMap((action, i) => (matchesAction(performed, action) ? [i] : []));
		const at = same.find((i) => !done[i]) ?? same.find((i) => done[i]?.command?.code);
		if (at !== undefined) done[at] = performed;
		else if (isChange(performed)) own.push(performed);
	}
	return { done, own };
}

/**
 * Returns true if the learner has gone back to an earlier action since they last tried the solution's last one, so that
 * this is due again. An example is a repair, after its fault has been repeated.
 */
export function isLastDueAgain(step: Step, history: readonly LearnerAction[]): boolean {
	const required = solutionOf(step).filter(
		(one) => (one.type === 'command' || one.type === 'fault') && !isOptional(step, one)
	);
	const latest = history.findLast((performed) => required.some((action) => matchesAction(performed, action)));
	return latest !== undefined && !matchesAction(latest, required.at(-1)!);
}

/** How far the learner has followed a step's solution. */
export interface StepProgress {
	/** The learner's changes that aren't in the solution. */
	own: LearnerAction[];
	/** The part of `own` that doesn't just repeat a command of the solution. */
	extra: LearnerAction[];
	/** True if each command and fault of the solution has been tried and has ended, is optional, or can't be run now. */
	isFinished: boolean;
	/** True if the solution's last action can be run, and hasn't been since the learner tried an earlier one. */
	isLastDue: boolean;
	/** Like `isFinished`, but other arguments count too, if the same program has run on the same machine. */
	isAttempted: boolean;
	/** True if the commands and faults that have been tried were in the solution's order. */
	isInOrder: boolean;
}

/** Returns true if a block is the action's card. */
export function showsAction(block: Block, action: Action): boolean {
	if (block.type === 'fault') return block.text === faultOf(action);
	if (block.type !== 'command' || action.type !== 'command') return false;
	return block.command.text === action.text && block.command.node === action.node;
}

/** Returns true if the step shows the action on a card that is marked as optional. */
export const isOptional = ({ blocks }: Step, action: Action): boolean =>
	blocks.some((block) => 'isOptional' in block && block.isOptional && showsAction(block, action));

/**
 * Returns true if the learner can't do an action now: a command's machine is off, a command needs a value that doesn't
 * exist, or a fault turns on a machine that already has power.
 */
export function isBlocked(action: Action, cluster: ClusterView): boolean {
	const fault = faultOf(action);
	// A fault has a button, which needs no terminal.
	if (fault !== undefined) return fault.startsWith('power on ') && cluster.machines.get(fault.slice(9))?.power === 'on';
	if (action.type !== 'command') return false;
	const { power, paused } = cluster.machines.get(action.node) ?? {};
	return power === 'off' || !!paused || firstUnfilledPlaceholder(action.text, action.node, cluster) !== undefined;
}

/** Returns true if the learner has run an action's program to its end, on the action's machine. */
export const hasAttempted = (performed: LearnerAction, action: Action): boolean =>
	action.type === 'command' &&
	performed.command?.code !== undefined &&
	performed.command.machine === action.node &&
	resemblesAction(performed, action);

/** Compares the learner's actions in each step with that step's solution. */
export function progressIn({ steps }: Lesson, { cluster, timeline }: StepFacts): StepProgress[] {
	const actions = learnerActionsIn(timeline.moments, cluster.commands);
	return steps.map((step, index) => {
		const solution = solutionOf(step).filter(({ type }) => type === 'command' || type === 'fault');
		const history = actions.filter((performed) => performed.step === index);
		const following = history.filter((performed) => solution.some((action) => matchesAction(performed, action)));
		const { done, own } = compareWithSolution(solution, history);
		const times = done.flatMap((performed) => performed?.t ?? []);
		const isTried = (one: LearnerAction | undefined, i: number): boolean =>
			one
				? !one.command || one.command.code !== undefined
				: isOptional(step, solution[i]!) || isBlocked(solution[i]!, cluster);
		return {
			own,
			extra: own.filter((performed) => !following.includes(performed)),
			isFinished: history.length > 0 && done.length > 0 && done.every(isTried),
			isLastDue: isLastDueAgain(step, history) && !isBlocked(solution.at(-1)!, cluster),
			isAttempted:
				history.length > 0 &&
				done.length > 0 &&
				done.every((one, i) => isTried(one, i) || history.some((other) => hasAttempted(other, solution[i]!))),
			isInOrder: times.every((t, i) => t >= (times[i - 1] ?? 0))
		};
	});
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
