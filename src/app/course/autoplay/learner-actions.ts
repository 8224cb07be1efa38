import { isSameCommand } from '../../../core/lesson/script/placeholders.ts';
import type { Action } from '../../../core/lesson/lesson-types.ts';
import { isReadOnlyCommand } from '../../../core/lesson/script/read-only-commands.ts';
import type { CommandView } from '../../../core/view/cluster.ts';
import type { TimelineEntry } from '../../simulation/session/timeline.ts';

/** A command that the learner ran, or a fault that they injected. */
export interface LearnerAction {
	t: number;
	/** Index of the step that the learner was reading. */
	step: number;
	/** The command, or undefined if the action is a fault. */
	command: CommandView | undefined;
	text: string;
}

/** Returns all commands and faults in a lesson's timeline, in chronological order. */
export function learnerActionsIn(moments: readonly TimelineEntry[], commands: readonly CommandView[]): LearnerAction[] {
	let step = 0;
	let count = 0;
	return moments.flatMap(({ kind, t, text }): LearnerAction[] => {
		if (kind === 'step') step = Number(text) - 1;
		if (kind === 'fault') return [{ t, step, command: undefined, text }];
		const command = kind === 'command' ? commands[count++] : undefined;
		// Skip `fault` commands, because the resulting fault has its own timeline entry.
		return command && !command.line.startsWith('fault ') ? [{ t, step, command, text: command.line }] : [];
	});
}

/** Returns the fault text of a fault action or a typed `fault` command, or undefined for other actions. */
export function faultOf(action: Action): string | undefined {
	if (action.type === 'fault') return action.text;
	return action.type === 'command' ? /^fault (.*)/.exec(action.text)?.[1] : undefined;
}

const unquoted = (line: string): string => line.replace(/["']/g, '');

export function matchesAction({ command, text }: LearnerAction, action: Action): boolean {
	if (!command) return text === faultOf(action);
	return (
		action.type === 'command' && action.node === command.machine && isSameCommand(unquoted(text), unquoted(action.text))
	);
}

/**
 * Returns true if the action may have changed the cluster. This includes commands interrupted by Ctrl-C (exit code
 * 130), which only stops the client from waiting.
 */
export function isChange({ command }: LearnerAction): boolean {
	return !command || ([undefined, 0, 130].includes(command.code) && !isReadOnlyCommand(command.line));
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
