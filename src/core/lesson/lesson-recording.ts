import type { Recording } from '../world/recording.ts';
import type { Lesson } from './lesson-types.ts';

/** What a lesson's world is started from. */
export function lessonRecording({ id, era, cluster, seed: own }: Lesson, seed = own): Recording {
	return { version: 1, seed, era, cluster, lesson: id, inputs: [], end: 0 };
}
