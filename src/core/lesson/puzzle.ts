// Decides how much of a step's answer is secret. Messages, pictures and controls all ask here.
import type { Move } from '../view/move.ts';
import type { Lesson, Step } from './lesson-types.ts';

/** Returns true if the learner has to find a part of the solution by themselves, because no card has it. */
export const isPuzzle = ({ challenge, answer }: Step): boolean => challenge || answer?.hasNoCard === true;

/**
 * How much of a step's answer is on the page already, and so how much a message may tell.
 * - 'shown': the cards have the whole solution.
 * - 'puzzle': the learner knows the result that's asked for, and has to find the command or the setting. That includes a
 *   turn, whose card is hidden.
 * - 'challenge': in challenges and projects, the learner has to find the values, too.
 * - 'incident': the present settings are part of the secret.
 */
export type Secrecy = 'shown' | 'puzzle' | 'challenge' | 'incident';

export function secrecyOf({ incident, project }: Lesson, { challenge, answer }: Step): Secrecy {
	if (incident) return 'incident';
	if (project || challenge) return 'challenge';
	return answer ? 'puzzle' : 'shown';
}

/**
 * Returns false for a control of the picture that would do a step's task for the learner, or spoil its goals. A puzzle
 * keeps its controls, because the picture is one way to solve it, whereas a turn asks for a command.
 */
export function isOfferedIn(kind: Move['kind'], lesson: Lesson | undefined, step: Step | undefined): boolean {
	// The dial would replace a lesson's own visitors, which its goals count.
	if (kind === 'visitors') return !lesson?.steps.some(({ visitors }) => visitors);
	if (kind !== 'scale' || step?.show?.includes('controls')) return true;
	return !(lesson?.incident || step?.challenge || step?.answer?.isBehindTurn);
}
