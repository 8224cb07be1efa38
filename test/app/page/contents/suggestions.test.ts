import { describe, expect, test } from 'vitest';
import { overview } from '../../../../src/app/catalog/overview.ts';
import type { CourseEntry } from '../../../../src/app/catalog/site-index.ts';
import { suggestLessons } from '../../../../src/app/page/contents/suggestions.ts';
import { stagesOf, type StageView } from '../../../../src/app/page/contents/stages.ts';
import type { CourseStage } from '../../../../src/core/lesson/course/course.ts';
import type { Progress } from '../../../../src/classroom/progress/progress.ts';

const both = (text: string) => ({ en: text, 'zh-CN': text });
const lesson = (id: string, chapter: string, stage?: CourseStage): CourseEntry => ({
	id,
	chapter: { id: chapter, title: both(chapter), summary: both(`About ${chapter}.`), ...(stage && { stage }) },
	era: '28.2',
	languages: {
		en: {
			title: `Lesson ${id}`,
			summary: '',
			minutes: 10,
			steps: ['a', 'b'].map((step) => ({ id: step, title: `Step ${step}`, challenge: false }))
		}
	}
});
const COURSE = [lesson('first', 'begin'), lesson('one', 'deep'), lesson('two', 'deep'), lesson('old', 'classic')];
const at = (step: string, ...done: string[]): Progress => ({ step, done, assisted: [], answers: {} });
const RUN: CourseStage = { id: 'run', title: both('Run'), optional: false };
const PAST: CourseStage = { id: 'past', title: both('Past'), summary: both('Long ago.'), optional: true };
const ROUTE = [
	lesson('first', 'begin'),
	lesson('one', 'deep', RUN),
	lesson('two', 'access', RUN),
	lesson('older', 'classic', PAST),
	lesson('old', 'classic', PAST)
];
const stages = (kept: Record<string, Progress>, last?: string, course = COURSE): StageView[] =>
	stagesOf(
		overview(course, 'en', (id) => kept[id], last),
		'en',
		{ title: 'Core', summary: '' }
	);
const choices = (kept: Record<string, Progress>, last?: string, course = COURSE, taught?: string) =>
	suggestLessons(
		course,
		stages(kept, last, course),
		last,
		course.flatMap((entry) =>
			kept[entry.id] ? { entry, progress: kept[entry.id]!, log: {}, savedAt: undefined } : []
		),
		taught
	);

test('a newcomer begins with the first lesson', () => {
	expect(choices({})).toMatchObject({ next: { id: 'first' }, isReturning: false });
});

test("the lesson that a live class is working on comes first, until it's finished", () => {
	const first = at('b', 'a');
	const inClass = (kept: Record<string, Progress>) => choices(kept, 'first', COURSE, 'two');
	expect(inClass({})).toMatchObject({ next: { id: 'two' }, isReturning: true });
	expect(inClass({ first })).toMatchObject({ next: { id: 'two' }, others: [{ id: 'first' }] });
	expect(inClass({ first, two: at('b', 'a') })).toMatchObject({
		next: { id: 'two' },
		step: 1,
		others: [{ id: 'first' }]
	});
	expect(inClass({ first, two: at('b', 'a', 'b') }).next!.id).toBe('first');
});

test('in a course without stages, each chapter is a stage', () => {
	expect(stages({})).toMatchObject([
		{ id: 'begin', number: 1 },
		{ id: 'deep', number: 2, title: 'deep', summary: 'About deep.', isFinished: false, minutes: 20 },
		{ id: 'classic', number: 3, isFinished: false, minutes: 10 }
	]);
});

test("chapters share the stage that they name, and an optional one isn't counted", () => {
	expect(stages({ one: at('b', 'a', 'b') }, 'one', ROUTE)).toMatchObject([
		{ id: 'begin', number: 1 },
		{
			id: 'deep',
			number: 2,
			title: 'Run',
			summary: '',
			chapters: [{ id: 'deep' }, { id: 'access' }],
			isFinished: false
		},
		{ id: 'classic', number: 0, title: 'Past', summary: 'Long ago.', optional: true }
	]);
});

test('the route only leads through an optional stage if the learner has gone there', () => {
	const done = at('b', 'a', 'b');
	expect(choices({ two: done }, 'two', ROUTE).next?.id).toBe('first');
	expect(choices({ first: done, one: done, two: done }, 'two', ROUTE).next).toBeUndefined();
	expect(choices({ first: done, one: done, two: done }, 'older', ROUTE).next).toBeUndefined();
	expect(choices({ older: at('b', 'a') }, 'older', ROUTE)).toMatchObject({ next: { id: 'older' }, step: 1 });
	expect(choices({ older: done }, 'older', ROUTE).next?.id).toBe('old');
	expect(choices({ older: done, old: done }, 'old', ROUTE).next?.id).toBe('first');
});

test("merely opening a lesson doesn't change the suggestion", () => {
	expect(choices({}, 'one')).toEqual(choices({}));
	expect(choices({ one: at('a') }, 'one')).toEqual(choices({}));
});

test('a returning visitor resumes at the step where they stopped', () => {
	expect(choices({ one: at('b', 'a') }, 'one')).toMatchObject({ next: { id: 'one' }, step: 1, isReturning: true });
});

test('after a completed lesson, suggests the next incomplete one, wrapping around at the end', () => {
	const done = at('b', 'a', 'b');
	expect(choices({ first: done }, 'first')).toEqual({ next: stages({})[1]!.rows[0], isReturning: true, others: [] });
	expect(choices({ first: done, one: done, two: done }, 'first').next?.id).toBe('old');
	expect(choices({ old: done }, 'old').next?.id).toBe('first');
	const all = { first: done, one: done, two: done, old: done };
	expect(choices(all, 'old').next).toBeUndefined();
	expect(stages(all, 'old').map((stage) => stage.isFinished)).toEqual([true, true, true]);
});

test('unfinished work comes before the next lesson', () => {
	expect(choices({ one: at('b', 'a'), older: at('b', 'a', 'b') }, 'older', ROUTE)).toMatchObject({
		next: { id: 'one' },
		step: 1,
		following: { id: 'old' }
	});
});

test('after an incident, the route goes on where the learner left it', () => {
	const course = [...COURSE, ...['down', 'slow'].map((id) => ({ ...lesson(id, 'on-call'), difficulty: 1 }))];
	const done = at('b', 'a', 'b');
	expect(choices({ first: done, down: done }, 'down', course).next?.id).toBe('one');
	expect(choices({ down: done }, 'down', course).next?.id).toBe('slow');
});

test('a core comes first, and the rest is optional, with articles whole and incidents in the order of their lessons', () => {
	const elective = (entry: CourseEntry): CourseEntry => ({ ...entry, isElective: true });
	const article = (entry: CourseEntry): CourseEntry => ({
		...entry,
		chapter: { ...entry.chapter!, source: { title: both('Post') } }
	});
	const course = [
		{ ...lesson('first', 'begin'), incidents: ['slow'] },
		elective(lesson('more', 'begin')),
		elective(article(lesson('one', 'deep'))),
		{ ...article(lesson('two', 'deep')), incidents: ['down'] },
		...['odd', 'down', 'slow'].map((id) => elective({ ...lesson(id, 'on-call'), difficulty: 1 }))
	];
	const all = stages({ first: at('b', 'a', 'b') }, 'first', course);
	expect(all.map(({ title, optional, rows }) => [title, optional, rows.map(({ id }) => id).join(' ')])).toEqual([
		['Core', false, 'first two'],
		['begin', true, 'more'],
		['deep', true, 'one two'],
		['on-call', true, 'slow down odd']
	]);
	expect(all[3]!.rows.map(({ preparation }) => preparation)).toEqual([
		{ after: 'first', missing: undefined },
		{ after: 'two', missing: 'Lesson two' },
		undefined
	]);
});

describe('with optional incidents', () => {
	const incident = (id: string, difficulty: number): CourseEntry => ({
		...lesson(id, 'on-call'),
		difficulty,
		isElective: true
	});
	const course = [
		...ROUTE.map((entry) => ({ ...entry, isElective: entry.chapter!.stage === PAST })),
		...Object.entries({ hard: 3, easy1: 1, medium1: 2, easy2: 1, easy3: 1, medium2: 2 }).map(([id, level]) =>
			incident(id, level)
		)
	];
	const doneAt = (time: number): Progress => ({ ...at('b', 'a', 'b'), reached: { b: time } });
	const begunAt = (time: number): Progress => ({ ...at('b', 'a'), reached: { a: time } });
	const suggested = (kept: Record<string, Progress>) => choices(kept, undefined, course);

	test('lists them by difficulty', () => {
		expect(
			stages({}, undefined, course)
				.at(-1)!
				.rows.map(({ difficulty }) => difficulty)
		).toEqual([1, 1, 1, 2, 2, 3]);
	});

	test('a learner who has turned to them gets another one, and no lesson from the history', () => {
		const solved = { easy1: doneAt(2), easy2: doneAt(3), easy3: doneAt(4) };
		expect(suggested({ older: doneAt(1), ...solved })).toMatchObject({ next: { id: 'medium1' }, following: undefined });
		expect(suggested({ older: begunAt(1), ...solved })).toMatchObject({
			next: { id: 'medium1' },
			others: [{ id: 'older' }]
		});
		expect(suggested({ easy1: doneAt(1) })).toMatchObject({ next: { id: 'easy2' }, following: { id: 'first' } });
	});

	test("the next one isn't easier, unless the learner has given up", () => {
		expect(suggested({ medium1: doneAt(1) }).next!.id).toBe('medium2');
		expect(suggested({ medium1: { ...at('b'), assisted: ['b'] } }).next!.id).toBe('easy1');
	});

	test('the course goes on after a single one, after a later lesson, and when none is left', () => {
		expect(suggested({ first: doneAt(1), easy1: doneAt(2) }).next!.id).toBe('one');
		expect(suggested({ easy1: doneAt(1), easy2: doneAt(2), first: begunAt(3) }).next!.id).toBe('first');
		const all = course.filter(({ difficulty }) => difficulty).map(({ id }) => [id, doneAt(1)] as const);
		expect(suggested(Object.fromEntries(all)).next!.id).toBe('first');
	});
});
