import type { Recording } from '../../world/recording.ts';
import type { Lesson } from '../lesson-types.ts';

/** Returns the empty recording that a lesson's simulation starts from. */
export function lessonRecording({ id, era, cluster, missingImages, seed: own }: Lesson, seed = own): Recording {
	// Compute the version inline, because importing `versionOf` would enlarge the page's entry chunk.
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
