import { isFileInput } from '../../../core/world/file-inputs.ts';
import type { Input, Recording } from '../../../core/world/recording.ts';

/** The input that has most likely stopped a simulation. */
export interface Suspect {
	/** Its place in the recording. */
	index: number;
	t: number;
	/** '' if it wasn't given to a machine. */
	machine: string;
	/** The command, the fault, the address or the file; '' if the keys alone don't tell. */
	text: string;
}

/** Ctrl+E and Ctrl+U clear a line. */
const CLEAR_LINE = '\x05\x15';
/** Enter, Tab and Ctrl+D start something. */
const STARTING_KEY = /[\r\n\t\x04]/;

const isStarting = (input: Input): boolean =>
	input.type === 'key' ? STARTING_KEY.test(input.data) : input.type !== 'size' && input.type !== 'step';

/**
 * The last input that has started something. If it was an earlier one, the simulation stops again, and then it's that one's turn.
 * @param reached how many inputs the simulation had got to, as far as the page knows
 */
export function suspectIn({ inputs }: Recording, reached: number): Suspect | undefined {
	const last = inputs.slice(0, reached).findLastIndex(isStarting);
	const index = last >= 0 ? last : Math.max(0, inputs.findIndex(isStarting));
	const input = inputs[index];
	return input && { index, t: input.t, machine: 'machine' in input ? input.machine : '', text: textAt(inputs, index) };
}

/** The session just before one of its inputs. A line that was waiting for Enter is cleared. */
export function recordingBefore({ outcome: _, ...recording }: Recording, index: number): Recording {
	const input = recording.inputs[index];
	if (!input) return recording;
	const inputs = recording.inputs.slice(0, index);
	if (input.type === 'key') inputs.push({ ...input, data: CLEAR_LINE });
	return { ...recording, inputs, end: input.t };
}

function textAt(inputs: readonly Input[], index: number): string {
	const input = inputs[index]!;
	if (input.type === 'run') return input.command;
	if (input.type === 'fault') return `fault ${input.text}`;
	if (input.type === 'browse') return input.url;
	if (isFileInput(input)) return input.path;
	if (input.type !== 'key') return '';
	const keysOf = (one: Input): string => (one.type === 'key' && one.machine === input.machine ? one.data : '');
	const from = inputs.slice(0, index).findLastIndex((one) => /[\r\n]/.test(keysOf(one))) + 1;
	const keys = inputs.slice(from, index + 1).map(keysOf);
	let line: string[] = [];
	// Pasted text comes between two marks.
	for (const key of keys
		.join('')
		.replace(/\x1b\[20[01]~/g, '')
		.trimEnd()) {
		if (key === '\x7f') line.pop();
		else if (key === '\x15' || key === '\x03') line = [];
		else line.push(key === '\r' || key === '\n' ? ' ' : key);
	}
	// Arrows and Tab change the line in ways that only the shell knows.
	return line.some((key) => key < ' ') ? '' : line.join('');
}
