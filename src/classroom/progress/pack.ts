import type { InputAction, Recording } from '../../core/world/recording.ts';

/**
 * A recording in a fifth of the room, since browsers only give a page a few megabytes: a key is `[ms since the input before,
 * index of its machine, what was typed]`, and any other input `[ms, input]`.
 */
export type Packed = [number, number, string] | [number, InputAction];

export type PackedRecording = Omit<Recording, 'inputs'> & { inputs: Packed[] };

export const packRecording = (recording: Recording): string => JSON.stringify(packedRecording(recording));

export function packedRecording({ inputs, ...rest }: Recording): PackedRecording {
	const names = rest.cluster.machines.map(({ name }) => name);
	let last = 0;
	const packed = inputs.map(({ t, ...input }): Packed => {
		const since = t - last;
		last = t;
		return input.type === 'key' ? [since, names.indexOf(input.machine), input.data] : [since, input];
	});
	return { ...rest, inputs: packed };
}
