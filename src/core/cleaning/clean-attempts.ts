import type { Attempt, ReplayResult } from '../grading/attempt.ts';
import { chooseEdition, type OtherEditions } from '../grading/choose-edition.ts';
import { replayAttempts } from '../grading/replay.ts';
import type { Lesson } from '../lesson/lesson-types.ts';
import { playNow } from '../lesson/run/player.ts';
import type { Recording } from '../world/recording.ts';
import { cleanSessions, type Cleaned, type CleanOptions } from './clean.ts';

/** A learner's work on one lesson of an assignment. */
export interface Work {
	lesson: Lesson;
	editions: OtherEditions;
	/** The seed that's assigned to the learner. */
	seed: number;
	attempts: readonly Attempt[];
}

export interface CleanedWork extends Pick<Cleaned, 'values' | 'needed'> {
	/** The attempts at each lesson, in the order of the work. */
	attempts: Attempt[][];
}

/** Replaces the learner's own passwords in all that they hand in, and checks that it earns the same marks. */
export function cleanAttempts(all: readonly Work[], options: Pick<CleanOptions, 'createWorld' | 'kept'>): CleanedWork {
	const sessions = all.flatMap(({ lesson, editions, attempts }) =>
		attempts.map((attempt) => {
			const chosen = chooseEdition(lesson, editions, attempt);
			// Another edition's goals can name machines that the recording lacks.
			return { recording: attempt.recording, lesson: chosen.fitting[0] };
		})
	);
	const withRecordings = (recordings: readonly Recording[]): Attempt[][] => {
		let next = 0;
		return all.map(({ attempts }) => attempts.map((attempt) => ({ ...attempt, recording: recordings[next++]! })));
	};
	const marksOf = ({ lesson, editions, seed }: Work, attempts: readonly Attempt[]): ReplayResult =>
		playNow(replayAttempts(lesson, seed, attempts, { ...options, editions }));
	const before = new Map<Work, ReplayResult>();
	const hasSameMarks = (recordings: readonly Recording[]): boolean =>
		withRecordings(recordings).every((attempts, i) => {
			const work = all[i]!;
			if (attempts.every(({ recording }, j) => recording === work.attempts[j]!.recording)) return true;
			const marks = marksOf(work, attempts);
			// Grading a project takes seconds. If it confirms all that the learner's page claims, the original can't earn more.
			if (marks.doubts.length === 0) return true;
			if (!before.has(work)) before.set(work, marksOf(work, work.attempts));
			return JSON.stringify(marks) === JSON.stringify(before.get(work));
		});
	const supplied = all.map(({ lesson }) => lesson);
	const { recordings, values, needed } = cleanSessions(sessions, { ...options, supplied, hasSameMarks });
	return { attempts: withRecordings(recordings), values, needed };
}
