import type { Lesson } from '../../core/lesson/lesson-types.ts';
import { parseStored } from '../work/storage/storage.ts';
import { isProgress, type Progress } from '../../classroom/progress/progress.ts';
import { CodeError, readCode, writeCode, type Steps } from '../../classroom/progress/code.ts';
import type { Learner } from '../work/progress/learner.ts';

/** What a learning platform stores for a package at most (SCORM 1.2, cmi.suspend_data). */
const MOST_CHARACTERS = 4096;
/** What `withAttempt` may add. */
const ATTEMPT_CHARACTERS = 16;

/** Version 2 is `2:ATTEMPT:PROGRESS`. Version 1 was only the progress. */
export const withAttempt = (id: string, data: string): string => `2:${id}:${data}`;

export function splitAttempt(suspended: string): { id: string; data: string } {
	const [start = '', id = ''] = /^2:(\w*):/.exec(suspended) ?? [];
	return { id, data: suspended.slice(start.length) };
}

/** Everything that's known, or if a lesson has too many steps for that, what a progress code says. */
export function writeSuspendData(
	progress: Progress,
	{ id, steps }: Pick<Lesson, 'id' | 'steps'>,
	learner: Learner
): string {
	const whole = JSON.stringify(progress);
	if (whole.length <= MOST_CHARACTERS - ATTEMPT_CHARACTERS) return whole;
	const signature = { learner, saved: new Date().toISOString() };
	return writeCode({ [id]: progress }, signature, new Map([[id, steps.map((step) => step.id)]]));
}

/** @returns undefined if there's none, or if it's of an earlier edition of the lesson */
export function readSuspendData(data: string, lesson: string, steps: Steps): Progress | undefined {
	if (!data.startsWith('swarmlab-')) return parseStored(data, isProgress);
	try {
		return readCode(data, steps).lessons[lesson];
	} catch (error) {
		if (error instanceof CodeError) return undefined;
		throw error;
	}
}
