import { lessonRecording } from '../lesson/run/lesson-recording.ts';
import type { Lesson } from '../lesson/lesson-types.ts';
import { readRecording, type Recording } from '../world/recording.ts';
import { seededLesson, type Attempt } from './attempt.ts';
import { editionName, restoreLesson, type ArchivedEdition } from './edition.ts';

/** The other editions of the teacher's lesson, oldest first, or 'unavailable' if they failed to load. */
export type OtherEditions = readonly ArchivedEdition[] | 'unavailable';

export interface EditionChoice {
	/** The lesson in the attempt's edition, with the attempt's seed applied. */
	lesson: Lesson;
	/** True if the attempt's edition was found. If false, `lesson` is the current edition. */
	isKnown: boolean;
	/**
	 * Versions of `lesson` whose initial state matches the recording, most likely first. The initial state can come from
	 * an older edition, because a learner who continues after an update gets the new goals but keeps the old cluster.
	 */
	fitting: Lesson[];
}

/**
 * Chooses the lesson edition to grade an attempt with. The lesson's content always comes from the teacher's copies,
 * never from the attempt.
 */
export function chooseEdition(
	current: Lesson,
	others: OtherEditions,
	{ edition, recording, done }: Attempt
): EditionChoice {
	const archived = others === 'unavailable' ? [] : others.toReversed();
	const all = [current, ...archived.map((one) => restoreLesson(one.edition, current))];
	const index = archived.findIndex(({ name, release }) => (edition === undefined ? release : name === edition));
	const named = all[index + 1]!;
	const { missingImages: _, ...rest } = named;
	const withStartOf = ({ era, cluster, missingImages, incident }: Lesson): Lesson => ({
		...rest,
		era,
		cluster,
		...(missingImages && { missingImages }),
		...(named.incident && incident && { incident })
	});
	// An attempt with no completed steps doesn't record its edition, so try all editions.
	const likely = edition === undefined && done.length === 0 ? all : [...new Set([named, ...all])].map(withStartOf);
	return {
		lesson: seededLesson(named, recording.seed),
		isKnown: others !== 'unavailable' && (index >= 0 || edition === undefined || edition === editionName(current)),
		fitting: likely.map((one) => seededLesson(one, recording.seed)).filter((one) => hasSameStart(recording, one))
	};
}

function hasSameStart(recording: Recording, lesson: Lesson): boolean {
	const start = ({ lesson: id, era, client, commandsTakeTimeFrom, cluster, missingImages }: Recording): string =>
		JSON.stringify([id, era, client, commandsTakeTimeFrom, cluster, missingImages]);
	// Round-trip through `readRecording`, so that both sides have the same key order.
	return start(recording) === start(readRecording(JSON.stringify(lessonRecording(lesson))));
}
