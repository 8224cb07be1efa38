import { expect, it } from 'vitest';
import { readAttempt, resultToReport, type Attempt } from '../../../src/app/class/scorm/scorm-attempt.ts';

/** Starts a SCORM attempt on a fake learning platform whose `cmi.core` values are `core`. */
function launch(core: Record<string, string>, suspended = ''): Attempt {
	const values: Record<string, string> = { lesson_status: 'not attempted', lesson_mode: 'normal', ...core };
	const get = (element: string): string =>
		element === 'cmi.suspend_data' ? suspended : (values[element.replace('cmi.core.', '')] ?? '');
	return readAttempt(get, () => 'new');
}

it.each([
	['the first launch', { entry: 'ab-initio' }, '', 'new', ''],
	['a new attempt that still has the data of the last', { entry: 'ab-initio' }, '2:old:{}', 'new', ''],
	['the launch after a preview', { lesson_status: 'browsed' }, '', 'new', ''],
	['the next launch', { entry: 'resume', lesson_status: 'incomplete' }, '2:old:{}', 'old', '{}'],
	['the launch after a crash', { lesson_status: 'incomplete' }, '2:old:{}', 'old', '{}'],
	['a frame that is loaded again', { entry: 'ab-initio', lesson_status: 'incomplete' }, '2:old:{}', 'old', '{}'],
	['an attempt of 0.2.0', { entry: 'resume', lesson_status: 'incomplete' }, '{}', '', '{}'],
	['one with a progress code', { entry: 'resume', lesson_status: 'incomplete' }, 'swarmlab-1', '', 'swarmlab-1'],
	['a review', { lesson_mode: 'review', lesson_status: 'completed' }, '2:old:{}', 'old', '{}'],
	['a preview', { lesson_mode: 'browse', lesson_status: 'incomplete' }, '2:old:{}', 'old-preview', '{}']
])("reads the attempt's ID and data in %s", (_, core, suspended, id, data) => {
	expect(launch(core, suspended)).toMatchObject({ id, data });
});

it.each([
	[{ lesson_status: 'incomplete' }, 50, false, { score: 50, status: 'incomplete' }],
	[{ lesson_status: 'incomplete' }, 83, true, { score: 83, status: 'completed' }],
	[{ lesson_status: 'incomplete', entry: 'resume', 'score.raw': '50' }, 0, false, { score: 50, status: 'incomplete' }],
	[{ entry: 'ab-initio', 'score.raw': '50' }, 0, false, { score: 0, status: 'incomplete' }],
	[{ lesson_status: 'completed', 'score.raw': '83' }, 0, false, {}],
	[{ lesson_status: 'passed', 'score.raw': '83' }, 100, true, { score: 100 }],
	[{ lesson_status: 'failed', 'score.raw': '17' }, 50, false, { score: 50 }],
	[{ lesson_status: 'failed', 'score.raw': '17' }, 100, true, { score: 100, status: 'completed' }],
	[{ credit: 'no-credit' }, 100, true, {}],
	[{ lesson_mode: 'review' }, 100, true, {}],
	[{ lesson_mode: 'browse' }, 100, true, {}]
])('%j with a score of %i', (core, score, isComplete, reported) => {
	expect(resultToReport(launch(core), score, isComplete)).toEqual(reported);
});
