import type { InputAction, Recording } from '../../core/world/recording.ts';

/**
 * A compact input, about a fifth of the normal size, to fit browser storage quotas. A keystroke is `[delay in ms,
 * machine index, text]`, and any other input is `[delay in ms, input]`.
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
