import { lessonRecording } from '../lesson/lesson-recording.ts';
import type { Lesson } from '../lesson/lesson-types.ts';
import { readRecording, type Recording } from '../world/recording.ts';
import { seededLesson, type Attempt } from './attempt.ts';
import { editionName, lessonAsItWas, type KeptEdition } from './edition.ts';

/** The other editions of the teacher's lesson, the oldest first. 'unavailable': there are some, but they can't be loaded. */
export type OtherEditions = readonly KeptEdition[] | 'unavailable';

export interface Chosen {
	/** The edition that the attempt names, with its seed. */
	lesson: Lesson;
	/** Otherwise, today's lesson takes its place. */
	isKnown: boolean;
	/**
	 * That lesson with each start that fits the recording, the likeliest first. A learner who goes on after an update has the new
	 * goals, and the files, Docker and history of the edition that they began with.
	 */
	fitting: Lesson[];
}

/** Of the attempt, this only takes names and the seed. All lessons are the teacher's. */
export function chooseEdition(today: Lesson, others: OtherEditions, { edition, recording, done }: Attempt): Chosen {
	const kept = others === 'unavailable' ? [] : others.toReversed();
	const all = [today, ...kept.map((one) => lessonAsItWas(one.edition, today))];
	const index = kept.findIndex(({ name, release }) => (edition === undefined ? release : name === edition));
	const named = all[index + 1]!;
	const { missingImages: _, ...rest } = named;
	const withStartOf = ({ era, cluster, missingImages, incident }: Lesson): Lesson => ({
		...rest,
		era,
		cluster,
		...(missingImages && { missingImages }),
		...(named.incident && incident && { incident })
	});
	// A last try that hasn't reached a goal names no edition.
	const likely = edition === undefined && done.length === 0 ? all : [...new Set([named, ...all])].map(withStartOf);
	return {
		lesson: seededLesson(named, recording.seed),
		isKnown: others !== 'unavailable' && (index >= 0 || edition === undefined || edition === editionName(today)),
		fitting: likely.map((one) => seededLesson(one, recording.seed)).filter((one) => hasSameStart(recording, one))
	};
}

function hasSameStart(recording: Recording, lesson: Lesson): boolean {
	const start = ({ lesson: id, era, client, commandsTakeTimeFrom, cluster, missingImages }: Recording): string =>
		JSON.stringify([id, era, client, commandsTakeTimeFrom, cluster, missingImages]);
	// Reading puts the keys in the same order.
	return start(recording) === start(readRecording(JSON.stringify(lessonRecording(lesson))));
}
