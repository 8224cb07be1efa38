import type { ClusterView } from '../../view/cluster.ts';
import type { FileChange } from '../../world/file-changes.ts';
import { faultOf, solutionOf, type Action, type Check, type Lesson, type Step } from '../lesson-types.ts';
import { onlyLooks } from '../script/command-effects.ts';
import type { Snapshot } from '../snapshot/snapshot.ts';

/**
 * How much of a step's answer is on the page already, and so how much a message may tell.
 * - 'shown': the cards have the whole solution.
 * - 'puzzle': the learner knows the result that's asked for, and has to find the command or the setting.
 * - 'challenge': in challenges and projects, the learner has to find the values, too.
 * - 'incident': the present settings are part of the secret.
 */
export type Secrecy = 'shown' | 'puzzle' | 'challenge' | 'incident';

/** An open goal that the learner has tried to reach. */
export interface GoalAttempt {
	lesson: Lesson;
	step: Step;
	check: Check;
	secrecy: Secrecy;
	now: Snapshot;
	/** The snapshot from the start of the step. */
	before: Snapshot;
	view: ClusterView;
	/** The virtual time, in seconds, from which the learner's commands count as attempts at this goal. */
	since: number;
	/** Returns a file's text. Returns undefined if it doesn't exist, and on real machines. */
	readFile(machine: string, path: string): string | undefined;
	/** Returns the changes to the machines' files. There are none on real machines. */
	fileChanges(): FileChange[];
}

const puzzles = new WeakMap<Step, boolean>();

export function secrecyOf({ incident, project }: Lesson, step: Step): Secrecy {
	if (incident) return 'incident';
	if (project || step.challenge) return 'challenge';
	if (!puzzles.has(step))
		puzzles.set(step, !solutionOf(step).every((action) => isOnCard(action, step) || isRoutine(action)));
	return puzzles.get(step) ? 'puzzle' : 'shown';
}

const isOnCard = (action: Action, { blocks }: Step): boolean =>
	blocks.some((card) => {
		if (card.turn) return false;
		if (card.type === 'change')
			return action.type === 'change' && JSON.stringify({ type: 'change', ...card.change }) === JSON.stringify(action);
		if (card.type === 'fault') return card.text === faultOf(action);
		return card.type === 'command' && action.type === 'command' && card.command.text === action.text;
	});

/** Returns true for an action that has no value or setting to give away. */
const isRoutine = (action: Action): boolean =>
	action.type === 'wait' ||
	(action.type === 'command' && (onlyLooks(action.text) || action.text.startsWith('docker stack deploy ')));
