import type { CommandView } from '../../../core/view/cluster.ts';
import { learnerStartIndex } from '../../../core/lesson/incident/incident.ts';
import { isMark } from '../../../core/lesson/run/test-marks.ts';
import { isFileInput, isSameLocation } from '../../../core/world/file-inputs.ts';
import type { Input, Recording } from '../../../core/world/recording.ts';

/** A user action that can be undone. */
export interface UndoableAction {
	/** The virtual time of the action, in ms. */
	t: number;
	/**
	 * Earlier inputs in the same millisecond, which Undo must preserve. All inputs made during a pause have the same
	 * time.
	 */
	before: Input[];
	/** The machine on which the command was typed, if any. After rewinding, the command is still at its prompt. */
	typedOn?: string;
}

/**
 * Finds the last undoable action: a command, a fault, or a series of saves to one file.
 * @param commands all commands that have started
 */
export function lastUndoableAction(
	{ inputs }: Pick<Recording, 'inputs'>,
	commands: readonly CommandView[]
): UndoableAction | undefined {
	const command = commands.findLast(({ line }) => line !== 'undo');
	const isAction = (input: Input): boolean => {
		if (input.type === 'fault' || isFileInput(input)) return true;
		if (!command || input.t > command.at) return false;
		if (input.type === 'run') return input.machine === command.machine;
		return input.type === 'key' && input.machine === command.machine && /[\r\n]/.test(input.data);
	};
	const index = firstOfChanges(inputs, inputs.findLastIndex(isAction));
	const action = inputs[index];
	if (!action || index < learnerStartIndex(inputs)) return undefined;
	const before = inputs.slice(0, index).filter(({ t }) => t === action.t);
	if (action.type !== 'key') return { t: action.t, before };
	// Undo all lines that were entered in the same millisecond together, since the last one may be `undo` itself.
	const isTypedThere = (input: Input): boolean => input.type === 'key' && input.machine === action.machine;
	const typedFrom = before.findLastIndex((input) => !isTypedThere(input) && input.type !== 'size') + 1;
	return { t: action.t, before: before.slice(0, typedFrom), typedOn: action.machine };
}

/**
 * Returns the index of the first in a run of consecutive saves to one file. The editor autosaves often, so such a run
 * counts as one action.
 */
function firstOfChanges(inputs: readonly Input[], index: number): number {
	const last = inputs[index];
	if (!last || !isFileInput(last)) return index;
	const isPart = (input: Input): boolean =>
		isFileInput(input) ? isSameLocation(input, last) : input.type === 'size' || isMark(input, 'begun');
	const from = inputs.slice(0, index).findLastIndex((input) => !isPart(input)) + 1;
	return inputs.findIndex((input, i) => i >= from && isFileInput(input));
}
