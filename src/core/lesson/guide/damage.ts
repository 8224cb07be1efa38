// Separates the problems that the learner has caused from those that belong to the lesson.
import { Conditions } from '../../view/diagnosis/conditions.ts';
import { diagnose } from '../../view/diagnosis/diagnose.ts';
import {
	factKey,
	isOneOf,
	OUTAGES,
	REMOVALS,
	rootOf,
	SETTING_FAULTS,
	type Fact,
	type FactKind,
	type Problem,
	type UserInput
} from '../../view/diagnosis/problem.ts';
import { type Action, type Lesson } from '../lesson-types.ts';
import { onlyLooks } from '../script/command-effects.ts';
import {
	learnerActionsIn,
	matchesAction,
	resemblesAction,
	type LearnerAction,
	type TracedFacts
} from './learner-actions.ts';
import { fileFact } from './lost-files.ts';
import { isInGoals, lossKey } from './needs.ts';
import type { StepRun } from './solution-run.ts';

/** A problem that leads back to one of the learner's actions. */
export interface Damage extends Problem {
	input: UserInput;
	cause: LearnerAction;
	/** True if a solution of its step has the same action. */
	isPlanned: boolean;
}

export const isLoss = (fact: Fact): boolean => isOneOf([...REMOVALS, 'left'], fact);

/** Returns true if a service's own settings are at the root of a problem. */
export const isInSettings = (problem: Problem): boolean => isOneOf(SETTING_FAULTS, rootOf(problem));

const solutionsIn = ({ steps }: Lesson, index: number): Action[] =>
	steps[index]!.solutions.flatMap((one) => one.actions);

export const isInSolution = (lesson: Lesson, performed: LearnerAction): boolean =>
	solutionsIn(lesson, performed.step).some((action) => matchesAction(performed, action));

/** Returns the problems that the learner's actions have caused, and that the current step may reveal. */
export function damageIn(lesson: Lesson, index: number, facts: TracedFacts): Damage[] {
	const { cluster, events, timeline, lessonState } = facts;
	const actions = learnerActionsIn(timeline.moments, cluster.commands);
	const files = (lessonState?.lostFiles ?? []).map((file): Problem => ({
		chain: [fileFact(file)],
		input: Conditions.of(events).inputOf(file.command)
	}));
	return [...diagnose(cluster, events), ...files].flatMap((problem) => {
		const { input, chain } = problem;
		const root = rootOf(problem);
		const cause = input && actions.find(({ seq }) => seq >= input.seq);
		if (!cause || root.kind === 'rebooting') return [];
		const isGone = isLoss(root) || isOneOf(OUTAGES, root);
		// A command that is still running may bring it back, as `systemctl restart docker` does.
		if (isGone && cause.command && cause.command.code === undefined) return [];
		const isPlanned = isInSolution(lesson, cause);
		// Finding out why an attempt fails is part of a challenge, so only name what's plainly gone, or was broken before.
		const isPlain = (isGone || root.kind === 'scaledToZero') && (chain.length === 1 || chain[0]!.kind === 'noLeader');
		if (lesson.steps[index]!.challenge && (isPlanned || (cause.step === index && !isPlain))) return [];
		return { chain, input, cause, isPlanned };
	});
}

/**
 * Returns true if the damage may not be what the lesson intends. The lesson's own commands can do harm, too, if they
 * deploy a file that the learner has edited.
 */
export const isInDoubt = ({ goalFiles }: Lesson, damage: Damage): boolean =>
	!damage.isPlanned || (goalFiles !== undefined && isInSettings(damage));

/** Returns true if the step's solutions change something similar, so that only their run shows whether this is intended. */
export const resemblesSolution = (lesson: Lesson, performed: LearnerAction): boolean =>
	solutionsIn(lesson, performed.step).some(
		(action) => resemblesAction(performed, action) && !(action.type === 'command' && onlyLooks(action.text))
	);

/** Groups of faults that a learner can use in place of each other, or on another machine. */
const ALTERNATIVES: readonly (readonly FactKind[])[] = [
	['off', 'rebooting', 'frozen', 'noDocker'],
	['drained', 'paused'],
	['split', 'cut', 'blocked'],
	['locked'],
	['left'],
	['demoted'],
	['containerPaused']
];

/**
 * Returns true if the step's solution has the same fault, or one that the learner may have replaced with this one.
 * @param all all damage, to count how many faults the learner already has
 */
export function isOwnFault(
	lesson: Lesson,
	index: number,
	damage: Damage,
	all: Damage[],
	runs: readonly StepRun[]
): boolean {
	const root = rootOf(damage);
	const { faults } = runs[index]!;
	// The learner's timing differs from the solution's, so a planned fault can last into a later step.
	const known = damage.isPlanned ? runs.slice(damage.cause.step, index + 2).flatMap((run) => run.faults) : faults;
	if (known.includes(lossKey(root))) return true;
	const kinds = ALTERNATIVES.find((group) => isOneOf(group, root)) ?? [];
	const planned = new Set(
		faults.map((key) => key.split(' ')).flatMap(([kind, name = '']) => (kinds.includes(kind as FactKind) ? name : []))
	);
	const actual = new Set(all.map(rootOf).flatMap((fact) => (isOneOf(kinds, fact) ? factKey(fact) : [])));
	const isFree = (name: string): boolean => name === root.name || !isInGoals(lesson.steps[index]!, name);
	return actual.size <= planned.size && [...planned].some(isFree);
}
