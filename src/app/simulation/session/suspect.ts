import { isFileInput } from '../../../core/world/file-inputs.ts';
import type { Input, Recording } from '../../../core/world/recording.ts';

/** The input that most likely crashed or hung a simulation. */
export interface Suspect {
	/** The input's index in the recording. */
	index: number;
	t: number;
	/** The machine that received the input, or '' if there was none. */
	machine: string;
	/** The command, fault, URL or file path, or '' if it can't be reconstructed from the keystrokes. */
	text: string;
}

/** Ctrl+E and Ctrl+U clear a line. */
const CLEAR_LINE = '\x05\x15';
/** Matches the keys that make the shell do work: Enter, Tab and Ctrl+D. */
const STARTING_KEY = /[\r\n\t\x04]/;

const isStarting = (input: Input): boolean =>
	input.type === 'key' ? STARTING_KEY.test(input.data) : input.type !== 'size' && input.type !== 'step';

/**
 * Blames the last input that started any work. If the real cause is earlier, the simulation stops again after recovery,
 * and the previous input is blamed.
 * @param reached the number of inputs that the simulation is known to have reached
 */
export function suspectIn({ inputs }: Recording, reached: number): Suspect | undefined {
	const last = inputs.slice(0, reached).findLastIndex(isStarting);
	const index = last >= 0 ? last : Math.max(0, inputs.findIndex(isStarting));
	const input = inputs[index];
	return input && { index, t: input.t, machine: 'machine' in input ? input.machine : '', text: textAt(inputs, index) };
}

/** Truncates a recording just before the input at `index`, and clears any half-typed command line. */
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
	// Strip the bracketed-paste markers.
	for (const key of keys
		.join('')
		.replace(/\x1b\[20[01]~/g, '')
		.trimEnd()) {
		if (key === '\x7f') line.pop();
		else if (key === '\x15' || key === '\x03') line = [];
		else line.push(key === '\r' || key === '\n' ? ' ' : key);
	}
	// Give up if the line has control keys such as arrows or Tab, whose effect depends on the shell.
	return line.some((key) => key < ' ') ? '' : line.join('');
}
