import type { CommandView } from '../../../core/view/cluster.ts';
import { arrivalIn } from '../../../core/lesson/incident/incident.ts';
import { isMark } from '../../../core/lesson/test-marks.ts';
import { isFileInput, isSamePlace } from '../../../core/world/file-inputs.ts';
import type { Input, Recording } from '../../../core/world/recording.ts';

/** Something that can be undone. */
export interface LastAct {
	/** Virtual millisecond in which it came. */
	t: number;
	/** What came before it in the same millisecond, and stays. While time is paused, that's everything since the pause. */
	before: Input[];
	/** The machine on whose terminal it was typed. Its prompt still has the line when one goes back. */
	typedOn?: string;
}

/** The last command or fault, or all changes to a file since then. @param commands those that have begun */
export function lastAct({ inputs }: Pick<Recording, 'inputs'>, commands: readonly CommandView[]): LastAct | undefined {
	const command = commands.findLast(({ line }) => line !== 'undo');
	const isAct = (input: Input): boolean => {
		if (input.type === 'fault' || isFileInput(input)) return true;
		if (!command || input.t > command.at) return false;
		if (input.type === 'run') return input.machine === command.machine;
		return input.type === 'key' && input.machine === command.machine && /[\r\n]/.test(input.data);
	};
	const place = firstOfChanges(inputs, inputs.findLastIndex(isAct));
	const act = inputs[place];
	if (!act || place < arrivalIn(inputs)) return undefined;
	const before = inputs.slice(0, place).filter(({ t }) => t === act.t);
	if (act.type !== 'key') return { t: act.t, before };
	// Lines that were typed in one go are undone together: the last of them may be `undo` itself.
	const isTypedThere = (input: Input): boolean => input.type === 'key' && input.machine === act.machine;
	const typedFrom = before.findLastIndex((input) => !isTypedThere(input) && input.type !== 'size') + 1;
	return { t: act.t, before: before.slice(0, typedFrom), typedOn: act.machine };
}

/** The editor saves whenever somebody pauses, so the saves of a file count as one act until something else is done. */
function firstOfChanges(inputs: readonly Input[], place: number): number {
	const last = inputs[place];
	if (!last || !isFileInput(last)) return place;
	const isPart = (input: Input): boolean =>
		isFileInput(input) ? isSamePlace(input, last) : input.type === 'size' || isMark(input, 'begun');
	const from = inputs.slice(0, place).findLastIndex((input) => !isPart(input)) + 1;
	return inputs.findIndex((input, i) => i >= from && isFileInput(input));
}
