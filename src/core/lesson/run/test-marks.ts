import type { Input, Recording } from '../../world/recording.ts';

/** Markers for a step's tests, recorded as `step` inputs. Their IDs can't collide with real step IDs. */
export const TEST_MARKS = {
	/** The cluster was copied for testing at this point. */
	begun: 'test:begun',
	/** The tests passed. To verify this, replay up to the `begun` marker and run `testStep`. */
	passed: 'test:passed',
	/** Marks where the test's inputs start. Only appears in the recording of the tested copy. */
	copy: 'test:copy'
} as const;

/** Returns true if the input enters a real step, as opposed to marking a test or an incident milestone. */
export const entersStep = (input: Input): input is Input & { type: 'step' } =>
	input.type === 'step' && !input.step.includes(':');

export const isMark = (input: Input, name: keyof typeof TEST_MARKS): boolean =>
	input.type === 'step' && input.step === TEST_MARKS[name];

/** Truncates a recording just after the last occurrence of a test marker. */
export function upToMark({ outcome: _, ...recording }: Recording, name: keyof typeof TEST_MARKS): Recording {
	const inputs = recording.inputs.slice(0, recording.inputs.findLastIndex((input) => isMark(input, name)) + 1);
	return { ...recording, inputs, end: inputs.at(-1)?.t ?? 0 };
}
