import type { CommandView } from '../../view/cluster.ts';
import { learnerStartIndex } from '../incident/incident.ts';
import type { Lesson } from '../lesson-types.ts';
import { entersStep, isMark } from '../run/test-marks.ts';
import { isFileInput, isSameLocation } from '../../world/file-inputs.ts';
import type { Input, Recording } from '../../world/recording.ts';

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
 * @param until if given, later actions are ignored, and all actions of the last one's millisecond are undone together
 */
export function lastUndoableAction(
	recording: Pick<Recording, 'inputs'>,
	commands: readonly CommandView[],
	until = Infinity
): UndoableAction | undefined {
	const inputs = recording.inputs.filter(({ t }) => t <= until);
	const command = commands.findLast(({ line, at }) => line !== 'undo' && at <= until);
	const isAction = (input: Input): boolean => {
		if (input.type === 'fault' || isFileInput(input)) return true;
		if (!command || input.t > command.at) return false;
		if (input.type === 'run') return input.machine === command.machine;
		return input.type === 'key' && input.machine === command.machine && /[\r\n]/.test(input.data);
	};
	const last = inputs.findLastIndex(isAction);
	const startsMillisecond = (input: Input): boolean =>
		input.t === inputs[last]?.t && (isAction(input) || input.type === 'key' || input.type === 'run');
	const index = firstOfChanges(inputs, until === Infinity ? last : inputs.findIndex(startsMillisecond));
	const action = inputs[index];
	if (!action || index < learnerStartIndex(inputs)) return undefined;
	const before = inputs.slice(0, index).filter(({ t }) => t === action.t);
	if (action.type !== 'key') return { t: action.t, before };
	// Undo all lines that were entered in the same millisecond together, since the last one may be `undo` itself.
	const isTypedThere = (input: Input): boolean => input.type === 'key' && input.machine === action.machine;
	const typedFrom = before.findLastIndex((input) => !isTypedThere(input) && input.type !== 'size') + 1;
	return { t: action.t, before: before.slice(0, typedFrom), typedOn: action.machine };
}

/** Cuts a recording off just before an action. */
export function rewoundTo({ outcome: _, ...recording }: Recording, { t, before }: UndoableAction): Recording {
	return { ...recording, inputs: [...recording.inputs.filter((input) => input.t < t), ...before], end: t };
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

/**
 * Returns the point just after the learner entered a step, for the last time before they did anything in it or in a
 * later one. Returns undefined if they've never entered it.
 */
export function ownStart(inputs: readonly Input[], { steps }: Lesson, index: number): UndoableAction | undefined {
	let current = -1;
	let entry = -1;
	for (const [i, input] of inputs.entries()) {
		if (entersStep(input)) {
			current = steps.findIndex(({ id }) => id === input.step);
			if (current === index) entry = i;
		} else if (entry >= 0 && current >= index && isWork(input)) break;
	}
	const t = inputs[entry]?.t;
	return t === undefined ? undefined : { t, before: inputs.slice(0, entry + 1).filter((input) => input.t === t) };
}

/** Returns false after a jump to a step, because the earlier steps' `export` is then only typed once it has begun. */
export const hasTypedBefore = (inputs: readonly Input[], start: UndoableAction): boolean =>
	inputs.some(({ type, t }) => type === 'key' && t < start.t);

const isWork = (input: Input): boolean =>
	isFileInput(input) ||
	['run', 'fault', 'browse'].includes(input.type) ||
	(input.type === 'key' && /[\r\n]/.test(input.data));
