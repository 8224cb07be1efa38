import { expect, test } from 'vitest';
import { overview } from '../../../../src/app/catalog/overview.ts';
import type { CourseEntry } from '../../../../src/app/catalog/site-index.ts';
import { suggestLessons } from '../../../../src/app/page/contents/suggestions.ts';
import { stagesOf, type StageView } from '../../../../src/app/page/contents/stages.ts';
import type { Stage } from '../../../../src/core/lesson/course/course.ts';
import type { Progress } from '../../../../src/classroom/progress/progress.ts';

const both = (text: string) => ({ en: text, 'zh-CN': text });
const lesson = (id: string, chapter: string, stage?: Stage): CourseEntry => ({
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
const RUN: Stage = { id: 'run', title: both('Run'), optional: false };
const PAST: Stage = { id: 'past', title: both('Past'), summary: both('Long ago.'), optional: true };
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
		'en'
	);
const choices = (kept: Record<string, Progress>, last?: string, course = COURSE) =>
	suggestLessons(
		stages(kept, last, course),
		last,
		course.flatMap((entry) => (kept[entry.id] ? { entry, progress: kept[entry.id]!, log: {}, savedAt: undefined } : []))
	);

test('a newcomer begins with the first lesson', () => {
	const { goOn, next } = choices({});
	expect(goOn).toBeUndefined();
	expect(next?.id).toBe('first');
});

test('in a course without stages, each chapter is a stage', () => {
	expect(stages({})).toMatchObject([
		{ id: 'begin', number: 1 },
		{ id: 'deep', number: 2, title: 'deep', summary: 'About deep.', done: 0, minutes: 20 },
		{ id: 'classic', number: 3, done: 0, minutes: 10 }
	]);
});

test("chapters share the stage that they name, and an optional one isn't counted", () => {
	expect(stages({ one: at('b', 'a', 'b') }, 'one', ROUTE)).toMatchObject([
		{ id: 'begin', number: 1 },
		{ id: 'deep', number: 2, title: 'Run', summary: '', chapters: [{ id: 'deep' }, { id: 'access' }], done: 1 },
		{ id: 'classic', number: 0, title: 'Past', summary: 'Long ago.', optional: true }
	]);
});

test('the route only leads through an optional stage if the learner has gone there', () => {
	const done = at('b', 'a', 'b');
	expect(choices({ two: done }, 'two', ROUTE).next?.id).toBe('first');
	expect(choices({ first: done, one: done, two: done }, 'two', ROUTE)).toEqual({ next: undefined });
	expect(choices({ first: done, one: done, two: done }, 'older', ROUTE).next).toBeUndefined();
	expect(choices({ older: at('b', 'a') }, 'older', ROUTE).goOn).toMatchObject({ lesson: 'older', resumed: true });
	expect(choices({ older: done }, 'older', ROUTE).next?.id).toBe('old');
	expect(choices({ older: done, old: done }, 'old', ROUTE).next?.id).toBe('first');
});

test("merely opening a lesson doesn't change the suggestion", () => {
	expect(choices({}, 'one').goOn).toBeUndefined();
	expect(choices({ one: at('a') }, 'one').goOn).toBeUndefined();
});

test('a returning visitor resumes at the step where they stopped', () => {
	expect(choices({ one: at('b', 'a') }, 'one').goOn).toEqual({
		lesson: 'one',
		title: 'Step b',
		in: 'Lesson one',
		step: 2,
		of: 2,
		resumed: true
	});
});

test('after a completed lesson, suggests the next incomplete one, wrapping around at the end', () => {
	const done = at('b', 'a', 'b');
	expect(choices({ first: done }, 'first').goOn).toMatchObject({ lesson: 'one', step: 1, resumed: false });
	expect(choices({ first: done, one: done, two: done }, 'first').goOn).toMatchObject({ lesson: 'old' });
	expect(choices({ old: done }, 'old').goOn).toMatchObject({ lesson: 'first' });
	const all = { first: done, one: done, two: done, old: done };
	expect(choices(all, 'old').goOn).toBeUndefined();
	expect(stages(all, 'old').map((stage) => stage.done)).toEqual([1, 2, 1]);
});

test('unfinished work comes before the next lesson', () => {
	expect(choices({ one: at('b', 'a'), older: at('b', 'a', 'b') }, 'older', ROUTE)).toMatchObject({
		goOn: { lesson: 'one', step: 2, resumed: true },
		following: { id: 'old' }
	});
});

test('after an incident, the route goes on where the learner left it', () => {
	const course = [...COURSE, ...['down', 'slow'].map((id) => ({ ...lesson(id, 'on-call'), difficulty: 1 }))];
	const done = at('b', 'a', 'b');
	expect(choices({ first: done, down: done }, 'down', course).goOn?.lesson).toBe('one');
	expect(choices({ down: done }, 'down', course).goOn?.lesson).toBe('slow');
});
