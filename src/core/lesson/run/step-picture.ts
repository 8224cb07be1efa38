// Decides what a step's picture is about, and whether it may diagnose yet.
import type { ClusterView } from '../../view/cluster.ts';
import { NO_SUBJECT, type Subject } from '../../view/subject.ts';
import { checksOf, commandsOf, faultOf, solutionOf, type Step } from '../lesson-types.ts';
import { isPuzzle } from '../puzzle.ts';
import { isSameCommand } from '../script/same-command.ts';
import type { StepState } from './runner.ts';
import { firstOpenGoal } from './step-state.ts';

/** Returns a step's subject, with what its open goal is about first. */
export function stepSubject(step: Step, state?: StepState): Subject {
	const goal = state && firstOpenGoal(step, state);
	return checksOf(step)[goal ?? -1]?.subject ?? step.subject ?? NO_SUBJECT;
}

/** Returns the subject of an unsolved incident: the ports that its visitors complain about. */
export const symptomSubject = ({ visitors }: ClusterView): Subject => ({
	...NO_SUBJECT,
	ports: [...visitors.keys()].filter((site) => /^\d+$/.test(site)).map(Number)
});

/**
 * Returns true for a card's command. A fault, which the picture's own controls type, is only an attempt if the learner has
 * to find one.
 */
function isOffered(step: Step, line: string): boolean {
	if (!line.startsWith('fault ')) return commandsOf(step).some(({ text }) => isSameCommand(line, text));
	const cards = step.blocks.flatMap((block) => (block.type === 'fault' ? block.text : []));
	const isOnCard = (fault: string): boolean => cards.includes(fault);
	return (
		isOnCard(line.slice('fault '.length)) ||
		solutionOf(step)
			.flatMap((one) => faultOf(one) ?? [])
			.every(isOnCard)
	);
}

/**
 * Returns true while a puzzle waits for its first attempt. Any command of the learner's own counts, because looking at
 * `docker service ps` is an attempt at the diagnosis.
 */
export function awaitsAttempt(step: Step, state: StepState | undefined, view: ClusterView): boolean {
	if (!state || state.done || !isPuzzle(step)) return false;
	return view.commands.every(({ seq, line }) => seq < view.step.seq || isOffered(step, line));
}
