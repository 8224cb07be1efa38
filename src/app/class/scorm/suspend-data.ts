import type { Lesson } from '../../../core/lesson/lesson-types.ts';
import { parseStored } from '../../storage/storage.ts';
import { isProgress, type Progress } from '../../../classroom/progress/progress.ts';
import { CodeError, readCode, writeCode, type Steps } from '../../../classroom/progress/code.ts';
import type { Learner } from '../../storage/progress/learner.ts';

/** Maximum length of `cmi.suspend_data` in SCORM 1.2. */
const MAX_LENGTH = 4096;
/** Space reserved for the prefix that `withAttempt` adds. */
const PREFIX_LENGTH = 16;

/** Encodes suspend data in format version 2, `2:ATTEMPT:PROGRESS`. Version 1 contained only the progress. */
export const withAttempt = (id: string, data: string): string => `2:${id}:${data}`;

export function splitAttempt(suspended: string): { id: string; data: string } {
	const [start = '', id = ''] = /^2:(\w*):/.exec(suspended) ?? [];
	return { id, data: suspended.slice(start.length) };
}

/**
 * Serialises progress as JSON. If that exceeds SCORM's size limit, falls back to a progress code, which has less
 * detail.
 */
export function writeSuspendData(
	progress: Progress,
	{ id, steps }: Pick<Lesson, 'id' | 'steps'>,
	learner: Learner
): string {
	const whole = JSON.stringify(progress);
	if (whole.length <= MAX_LENGTH - PREFIX_LENGTH) return whole;
	const signature = { learner, saved: new Date().toISOString() };
	return writeCode({ [id]: progress }, signature, new Map([[id, [steps.map((step) => step.id)]]]));
}

/**
 * Parses progress from SCORM suspend data. Returns undefined if the data is empty or doesn't fit the current version of
 * the lesson.
 */
export function readSuspendData(data: string, lesson: string, steps: Steps): Progress | undefined {
	if (!data.startsWith('swarmlab-')) return parseStored(data, isProgress);
	try {
		return readCode(data, steps).lessons[lesson];
	} catch (error) {
		if (error instanceof CodeError) return undefined;
		throw error;
	}
}
