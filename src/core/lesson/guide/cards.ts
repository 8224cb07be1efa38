// Finds where a learner stands among a step's cards: the commands and faults that its text shows.
import { predictionsOf, solutionOf, type Action, type Lesson, type Step } from '../lesson-types.ts';
import type { Gate } from '../parse/gates.ts';
import type { StepState } from '../run/runner.ts';
import { onlyLooks } from '../script/command-effects.ts';
import {
	compareWithSolution,
	hasAttempted,
	isBlocked,
	isLastDueAgain,
	isOptional,
	learnerActionsIn,
	matchesAction,
	showsAction,
	type LearnerAction,
	type StepFacts
} from './learner-actions.ts';

function isShut({ awaited }: Gate, step: Step, state: StepState): boolean {
	switch (awaited.type) {
		case 'goal':
			return !(state.checks[awaited.index]!.wasReached ?? state.checks[awaited.index]!.passed);
		case 'goals':
			return !state.done;
		case 'result':
			return !state.results?.includes(awaited.that);
		case 'prediction':
			return !state.verdicts[predictionsOf(step).findIndex((one) => one === step.blocks[awaited.block])];
		default:
			return false;
	}
}

const historyIn = (index: number, { timeline, cluster }: StepFacts): LearnerAction[] =>
	learnerActionsIn(timeline.moments, cluster.commands).filter(({ step }) => step === index);

/** Returns the solution's first required action that the learner hasn't tried, if they can see its card. */
function firstUntried(step: Step, index: number, facts: StepFacts) {
	const state = facts.lessonState?.steps[index];
	const solution = solutionOf(step).filter(({ type }) => type === 'command' || type === 'fault');
	const history = historyIn(index, facts);
	const { done } = compareWithSolution(solution, history);
	// Another spelling that has reached a goal takes its card's place.
	const respelled = history.filter(
		(one, i) =>
			!done.includes(one) && state?.checks.some(({ at = -1 }) => at >= one.t && at <= (history[i + 1]?.t ?? Infinity))
	);
	for (const one of respelled) {
		const at = solution.findIndex((action, i) => !done[i] && hasAttempted(one, action));
		if (at >= 0) done[at] = one;
	}
	if (isLastDueAgain(step, history)) done[solution.findLastIndex((action) => !isOptional(step, action))] = undefined;
	const hasCard = (action: Action): boolean => step.blocks.some((block) => showsAction(block, action));
	const at = solution.findIndex((action, i) => !done[i] && !isOptional(step, action) && hasCard(action));
	const action = solution[at];
	if (!state || !action) return undefined;
	const visible = step.blocks.slice(0, step.gates?.find((gate) => isShut(gate, step, state))?.from);
	const cards = visible.filter((block) => showsAction(block, action));
	// A command that the step repeats has one card for each time.
	const card = cards[solution.slice(0, at).filter((earlier) => cards.some((one) => showsAction(one, earlier))).length];
	return card && { action, card, isSkipped: done.slice(at).some(Boolean) };
}

/** Returns the action of the card to press next. A "Your turn" has none, because the learner has to find its command. */
export function nextCard({ steps }: Lesson, index: number, facts: StepFacts): Action | undefined {
	const next = firstUntried(steps[index]!, index, facts);
	if (!next || next.card.turn || isBlocked(next.action, facts.cluster)) return undefined;
	return next.card.type === 'fault' ? { type: 'fault', text: next.card.text } : next.action;
}

/** Returns true if the learner has only run the step's cards, in order, or looked around, and has a card left. */
export function isFollowingCards({ steps }: Lesson, index: number, facts: StepFacts): boolean {
	const step = steps[index]!;
	const next = firstUntried(step, index, facts);
	const isFollowing = (performed: LearnerAction): boolean =>
		solutionOf(step).some((action) => matchesAction(performed, action)) ||
		(!!performed.command && !performed.command.code && onlyLooks(performed.text));
	return !!next && !next.isSkipped && historyIn(index, facts).every(isFollowing);
}
