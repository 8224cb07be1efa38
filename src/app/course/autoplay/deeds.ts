import { isSameCommand } from '../../../core/lesson/script/placeholders.ts';
import type { Action } from '../../../core/lesson/lesson-types.ts';
import { isReadOnlyCommand } from '../../../core/lesson/script/read-only-commands.ts';
import type { CommandView } from '../../../core/view/cluster.ts';
import type { TimelineEntry } from '../../simulation/session/timeline.ts';

/** A command that has run, or a fault. */
export interface Deed {
	t: number;
	/** Index of the step that the learner was reading. */
	step: number;
	/** undefined for a fault. */
	command: CommandView | undefined;
	text: string;
}

/** Everything that has been done in a lesson, in order. */
export function deedsIn(moments: readonly TimelineEntry[], commands: readonly CommandView[]): Deed[] {
	let step = 0;
	let count = 0;
	return moments.flatMap(({ kind, t, text }): Deed[] => {
		if (kind === 'step') step = Number(text) - 1;
		if (kind === 'fault') return [{ t, step, command: undefined, text }];
		const command = kind === 'command' ? commands[count++] : undefined;
		// The fault that this causes has a moment of its own.
		return command && !command.line.startsWith('fault ') ? [{ t, step, command, text: command.line }] : [];
	});
}

/** The words of a fault, whether it's pressed or typed; undefined for anything else. */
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

/** Whether it may have changed the cluster. 130 is the exit code after Ctrl-C, which only ends the waiting. */
export function isChange({ command }: Deed): boolean {
	return !command || ([undefined, 0, 130].includes(command.code) && !isReadOnlyCommand(command.line));
}

/**
 * Compares what the learner has done with a solution.
 * @returns the deed for each action that has one, and the changes that the solution doesn't have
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
