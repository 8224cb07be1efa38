import { lessonRecording } from '../../core/lesson/run/lesson-recording.ts';
import type { Lesson } from '../../core/lesson/lesson-types.ts';
import { readRecording, type Input, type Recording } from '../../core/world/recording.ts';
import type { Packed } from './pack.ts';

/** Loads a saved recording. Returns undefined if it's missing or unreadable. */
export function loadSavedRecording(
	worlds: { recording(id: string): string | undefined },
	id: string
): Recording | undefined {
	const text = worlds.recording(id);
	try {
		return text === undefined ? undefined : unpackRecording(text);
	} catch {
		return undefined;
	}
}

/**
 * Parses a packed or unpacked recording.
 * @throws RecordingError if the recording is invalid
 */
export function unpackRecording(text: string): Recording {
	const { inputs, ...rest } = JSON.parse(text) as Omit<Recording, 'inputs'> & { inputs: (Packed | Input)[] };
	let t = 0;
	const whole = inputs.map((input) => {
		if (!Array.isArray(input)) return input;
		t += input[0];
		if (input.length === 2) return { t, ...input[1] };
		return { t, type: 'key', machine: rest.cluster.machines[input[1]]?.name, data: input[2] };
	});
	return readRecording(JSON.stringify({ ...rest, inputs: whole }));
}

/**
 * Returns true if a recording has the lesson's current seed and machines. Files, addresses and the Docker version may
 * differ.
 */
export function matchesLesson(recording: Recording, lesson: Lesson): boolean {
	const start = ({ seed, cluster }: Recording): string =>
		JSON.stringify([seed, { ...cluster, files: undefined, network: undefined }]);
	return start(recording) === start(readRecording(JSON.stringify(lessonRecording(lesson))));
}
