import type { Recording } from '../world/recording.ts';
import type { Lesson } from './lesson-types.ts';

/** What a lesson's world is started from. */
export function lessonRecording({ id, era, cluster, missingImages, seed: own }: Lesson, seed = own): Recording {
	// As `versionOf` has it, which would make the page's first file larger.
	return {
		version: cluster.files ? 3 : 1,
		seed,
		era,
		cluster,
		...(missingImages && { missingImages }),
		lesson: id,
		inputs: [],
		end: 0
	};
}
