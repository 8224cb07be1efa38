import { expect, test } from 'vitest';
import { chooseReview, unfinishedWork, type SavedWork } from '../../../../src/app/page/contents/review.ts';
import { afterRound, type PracticeLog } from '../../../../src/app/storage/progress/practice-log.ts';
import type { Progress } from '../../../../src/classroom/progress/progress.ts';
import { courseEntries } from '../../../../src/site/lesson-files.ts';
import { COURSE, courseLesson } from '../../../course/course.ts';

const INCIDENT = 'incident-every-power-cut';
const IDS = ['first-swarm', 'ship-stack', 'classic-swarm', INCIDENT];
const entries = courseEntries(IDS, COURSE.files.filter(({ id }) => IDS.includes(id)).map(courseLesson), COURSE.course);
const day = (number: number, hour = 12): number => new Date(2027, 2, number, hour).getTime();

/** Builds a learner's saved work for a lesson. By default, all steps were completed late on day 1. */
function work(id: string, changes: Partial<Progress> = {}, log: PracticeLog = {}, savedAt?: number): SavedWork {
	const entry = entries.find((one) => one.id === id)!;
	const done = entry.languages.en!.steps.map((step) => step.id);
	const reached = Object.fromEntries(done.map((step) => [step, day(1, 23)]));
	return {
		entry,
		progress: { step: done.at(-1)!, done, assisted: [], answers: {}, reached, ...changes },
		log,
		savedAt
	};
}

function offer(now: number, ...works: SavedWork[]): string | undefined {
	const review = chooseReview(entries, works, now);
	return review && [review.kind, review.entry.id, review.why].join(' ').trim();
}

test('practice begins on the next calendar day, and at once for progress without dates', () => {
	expect(offer(day(2))).toBeUndefined();
	expect(offer(day(1, 23), work('first-swarm'))).toBeUndefined();
	expect(offer(day(2, 0), work('first-swarm'))).toBe(`incident ${INCIDENT}`);
	expect(offer(day(1), work('ship-stack', { reached: {} }))).toBe('challenge ship-stack');
});

const [key, right] = Object.entries(entries[1]!.expected!)[0]!;
const answered = (choice: number): Partial<Progress> => ({ answers: { [key]: { choice, sure: 'guess' } } });

test.each<[string, Partial<Progress>, PracticeLog]>([
	['steps ship-stack solution', { assisted: ['crash'] }, {}],
	['steps ship-stack skipped', { done: ['staff'], skipped: ['crash'] }, {}],
	['challenge ship-stack hint', {}, { hinted: ['staff'] }],
	['steps ship-stack question', answered(right === 0 ? 1 : 0), {}],
	[`incident ${INCIDENT}`, answered(right), {}],
	[`incident ${INCIDENT}`, answered(-1), {}]
])('the lesson that needed help comes first: %s', (expected, progress, log) => {
	expect(offer(day(2), work('first-swarm'), work('ship-stack', progress, log))).toBe(expected);
});

test('practice asks the steps with a missed question or a hint, and not the challenge that was solved unaided', () => {
	const missed = work(
		'ship-stack',
		{ ...answered(right), first: { [key]: right === 0 ? 1 : 0 } },
		{ hinted: ['crash'] }
	);
	expect(chooseReview(entries, [missed], day(3))?.steps).toEqual([key.split('/')[0], 'crash']);
});

test("practice doesn't open a step whose homework points can still be won", () => {
	const challengeFirst = work('ship-stack', { done: ['staff'] }, { hinted: ['crash'] });
	expect(chooseReview(entries, [challengeFirst], day(3))?.steps).toEqual(['staff']);
});

test('the intervals grow with each round, and begin again after help', () => {
	let log: PracticeLog = {};
	const days: number[] = [];
	for (let today = 1; today < 160; today++) {
		if (!offer(day(today), work('ship-stack', {}, log))) continue;
		log = afterRound(log, days.push(today) === 2, day(today));
	}
	expect(days).toEqual([2, 5, 6, 9, 16, 37, 97, 157]);
});

test('after a round, the offer moves on to another lesson, and later to an incident', () => {
	const practised = work('first-swarm', { assisted: ['back'] }, afterRound({}, false, day(2)));
	expect(offer(day(2), practised, work('ship-stack'))).toBe('challenge ship-stack');
	expect(offer(day(2), practised)).toBeUndefined();
	expect(offer(day(3), practised)).toBe(`incident ${INCIDENT}`);
	expect(offer(day(3), practised, work(INCIDENT, { reached: { incident: day(3) } }))).toBeUndefined();
});

test("never offers a project, or material that the learner hasn't covered", () => {
	const { entry, ...rest } = work('ship-stack');
	expect(offer(day(9), work('classic-swarm'), work('first-swarm', { done: ['init'] }))).toBeUndefined();
	expect(offer(day(9), { ...rest, entry: { ...entry, isProject: true } })).toBeUndefined();
});

test('an incident that was given up comes back the next day', () => {
	const givenUp = work(INCIDENT, { done: [], assisted: ['incident'] }, {}, day(4));
	expect([unfinishedWork([givenUp], INCIDENT), offer(day(4), givenUp)]).toEqual([[], undefined]);
	expect(offer(day(5), givenUp)).toBe(`variant ${INCIDENT} solution`);
});

test('unfinished work includes incidents, and begins with the latest', () => {
	const works = [
		work('first-swarm'),
		work('ship-stack', { done: ['compose'] }),
		work(INCIDENT, { done: [] }, {}, day(3))
	];
	expect(unfinishedWork(works, 'first-swarm')).toEqual([INCIDENT, 'ship-stack']);
	expect(unfinishedWork(works, 'ship-stack')).toEqual(['ship-stack', INCIDENT]);
});

test('passing the challenge first finishes a lesson, unless the learner goes back to it', () => {
	expect(unfinishedWork([work('first-swarm', { done: ['back'] })], undefined)).toEqual([]);
	expect(unfinishedWork([work('first-swarm', { done: ['back'], step: 'init' })], undefined)).toEqual(['first-swarm']);
});
