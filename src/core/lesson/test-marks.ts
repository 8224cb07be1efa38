import type { Input, Recording } from '../world/recording.ts';

/** A recording notes the tests of a step as `step` inputs. No step can have such an ID. */
export const TEST_MARKS = {
	/** The cluster was copied here. */
	begun: 'test:begun',
	/** That copy has passed. Whoever doesn't trust the recording runs `testStep` on it up to `begun`. */
	passed: 'test:passed',
	/** Only in the copy's own recording: what follows is the test. */
	copy: 'test:copy'
} as const;

/** Whether an input enters a step, and doesn't just mark a test or a moment of an incident. */
export const entersStep = (input: Input): input is Input & { type: 'step' } =>
	input.type === 'step' && !input.step.includes(':');

export const isMark = (input: Input, name: keyof typeof TEST_MARKS): boolean =>
	input.type === 'step' && input.step === TEST_MARKS[name];

/** The recording up to the last of these marks, which it includes. */
export function upToMark({ outcome: _, ...recording }: Recording, name: keyof typeof TEST_MARKS): Recording {
	const inputs = recording.inputs.slice(0, recording.inputs.findLastIndex((input) => isMark(input, name)) + 1);
	return { ...recording, inputs, end: inputs.at(-1)?.t ?? 0 };
}
