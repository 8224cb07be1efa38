// Explains an open goal for which the lesson has no note. Start here.
import type { CommandView } from '../../view/cluster.ts';
import type { CheckResult } from '../expressions/evaluate.ts';
import { checksOf, type Step } from '../lesson-types.ts';
import type { LessonRunner, StepState } from '../run/runner.ts';
import { secrecyOf } from '../puzzle.ts';
import type { GoalAttempt } from './attempt.ts';
import { goalFacts } from './goal-facts.ts';
import type { GoalFact } from './goal-fact.ts';
import { slipIn } from './slips.ts';

export type Explanation = Pick<CheckResult, 'found' | 'rule' | 'falsePart' | 'noteKind'>;

/** Explains a goal of the runner's current step. Says nothing until the learner has tried to reach it. */
export function explainGoal(
	runner: LessonRunner,
	goal: number,
	disks?: Pick<GoalAttempt, 'readFile' | 'fileChanges'>
): Explanation {
	const { lesson, step, view } = runner;
	const state = runner.state.steps[runner.state.current]!;
	if (state.checks[goal]!.note !== undefined || state.checks[goal]!.waitsUntil) return {};
	const last = view.commands.at(-1);
	if (state.editedAt === undefined && (last?.at ?? -1) < state.enteredAt) return {};
	const since = shownAt(step, state, goal);
	const check = checksOf(step)[goal]!;
	const secrecy = secrecyOf(lesson, step);
	const attempt: GoalAttempt = {
		lesson,
		step,
		check,
		secrecy,
		...runner.snapshots(),
		view,
		since: since / 1000,
		readFile: (machine, path) => disks?.readFile(machine, path),
		fileChanges: () => disks?.fileChanges() ?? []
	};
	const slip = slipIn(attempt);
	if (slip) return { ...slip, ...(slip.found.removes && { noteKind: 'removes' }) };
	const commands = view.commands.filter(({ at }) => at >= since);
	const hasEdited = (state.editedAt ?? -1) >= since;
	const facts = goalFacts(attempt);
	const [fact] = facts;
	if (fact?.kind === 'waiting') return { found: fact, rule: 'falsePart', noteKind: 'waiting' };
	// Looking around is no attempt, unless the goal asks for it.
	const hasLooked = facts.some((one) => one.kind === 'program' && one.is !== 'unrun');
	const hasTried = hasEdited || commands.some(({ hasWritten, hasActed, code }) => hasWritten ?? hasActed ?? code);
	if (!fact || !(hasTried || hasLooked) || (isAtWork(last, view.now) && !isLasting(fact))) return {};
	if (fact.kind === 'file' && fact.is !== 'unchanged') return { found: fact, rule: 'notDeployed' };
	return { found: fact, rule: 'falsePart', ...(asksToRemove(fact) && { noteKind: 'removes' }) };
}

/** How long a command may take to show that it changes something, in virtual ms. */
const START_MS = 1000;

const isAtWork = (command: CommandView | undefined, now: number): boolean =>
	command !== undefined &&
	command.code === undefined &&
	(command.hasWritten ?? command.hasActed ?? now - command.at < START_MS);

/** Returns true for what a command that's waiting for a service won't change anymore. */
const isLasting = (fact: GoalFact): boolean =>
	['tasks', 'noImage', 'setting', 'settings', 'item', 'variable', 'target'].includes(fact.kind) ||
	(fact.kind === 'replicas' && fact.has > 0) ||
	(fact.kind === 'update' && fact.is === 'paused');

const asksToRemove = (fact: GoalFact): boolean =>
	fact.kind === 'present' || ('repair' in fact && fact.repair?.by === 'recreating');

/** Returns the virtual time at which a goal's part of the step appeared. What was done earlier wasn't aimed at it. */
function shownAt({ gates = [] }: Step, { checks, enteredAt }: StepState, goal: number): number {
	const times = gates.map(({ awaited }) =>
		awaited.type === 'goal' && awaited.index < goal ? (checks[awaited.index]!.at ?? 0) : 0
	);
	return Math.max(enteredAt, ...times);
}
