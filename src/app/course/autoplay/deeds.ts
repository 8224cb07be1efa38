import { isSameCommand } from '../../../core/lesson/script/placeholders.ts';
import type { Action } from '../../../core/lesson/lesson-types.ts';
import { isReadOnlyCommand } from '../../../core/lesson/script/read-only-commands.ts';
import type { CommandView } from '../../../core/view/cluster.ts';
import type { TimelineEntry } from '../../simulation/session/timeline.ts';

/** A command that the learner ran, or a fault that they injected. */
export interface Deed {
	t: number;
	/** Index of the step that the learner was reading. */
	step: number;
	/** The command, or undefined if the action is a fault. */
	command: CommandView | undefined;
	text: string;
}

/** Returns all commands and faults in a lesson's timeline, in chronological order. */
export function deedsIn(moments: readonly TimelineEntry[], commands: readonly CommandView[]): Deed[] {
	let step = 0;
	let count = 0;
	return moments.flatMap(({ kind, t, text }): Deed[] => {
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

export function isDeedOf({ command, text }: Deed, action: Action): boolean {
	if (!command) return text === faultOf(action);
	return (
		action.type === 'command' && action.node === command.machine && isSameCommand(unquoted(text), unquoted(action.text))
	);
}

/**
 * Returns true if the action may have changed the cluster. This includes commands interrupted by Ctrl-C (exit code
 * 130), which only stops the client from waiting.
 */
export function isChange({ command }: Deed): boolean {
	return !command || ([undefined, 0, 130].includes(command.code) && !isReadOnlyCommand(command.line));
}

/**
 * Matches the learner's actions against a solution.
 * @returns `done`, the learner's action for each solution action, and `own`, the learner's changes that aren't in the
 * solution
 */
export function compare(
	actions: readonly Action[],
	deeds: readonly Deed[]
): { done: (Deed | undefined)[]; own: Deed[] } {
	const done = actions.map((): Deed | undefined => undefined);
	const own: Deed[] = [];
	for (const deed of deeds) {
		const same = actions.flatMap((action, i) => (isDeedOf(deed, action) ? [i] : []));
		const at = same.find((i) => !done[i]) ?? same.find((i) => done[i]?.command?.code);
		if (at !== undefined) done[at] = deed;
		else if (isChange(deed)) own.push(deed);
	}
	return { done, own };
}
