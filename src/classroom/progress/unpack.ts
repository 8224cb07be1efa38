import { lessonRecording } from '../../core/lesson/run/lesson-recording.ts';
import type { Lesson } from '../../core/lesson/lesson-types.ts';
import { readRecording, type Input, type Recording } from '../../core/world/recording.ts';
import type { Packed } from './pack.ts';

/** What a stored simulation is continued from. @returns undefined if it's gone, or if this version can't read it */
export function keptRecording(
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

/** Also reads recordings that aren't packed. @throws RecordingError */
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

/** Whether a recording is of the lesson's machines; its author may have changed them. It keeps its own files, addresses and Docker. */
export function isOfLesson(recording: Recording, lesson: Lesson): boolean {
	const start = ({ seed, cluster }: Recording): string =>
		JSON.stringify([seed, { ...cluster, files: undefined, network: undefined }]);
	return start(recording) === start(readRecording(JSON.stringify(lessonRecording(lesson))));
}
