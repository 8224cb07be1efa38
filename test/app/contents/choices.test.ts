import { expect, test } from 'vitest';
import { overview, type CourseLesson } from '../../../src/app/course/overview.ts';
import { choicesOf } from '../../../src/app/contents/choices.ts';
import type { Progress } from '../../../src/app/progress/progress.ts';

const both = (text: string) => ({ en: text, 'zh-CN': text });
const lesson = (id: string, chapter: string): CourseLesson => ({
	id,
	chapter: { id: chapter, title: both(chapter), summary: both(`About ${chapter}.`) },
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
const choices = (kept: Record<string, Progress>, last?: string) =>
	choicesOf(
		overview(COURSE, 'en', (id) => kept[id], last),
		last
	);

test('a newcomer can choose between the first lesson and the courses', () => {
	const { goOn, first, courses } = choices({});
	expect(goOn).toBeUndefined();
	expect(first?.id).toBe('first');
	expect(courses).toMatchObject([
		{ id: 'deep', summary: 'About deep.', lessons: 2, done: 0, minutes: 20 },
		{ id: 'classic', lessons: 1, done: 0, minutes: 10 }
	]);
});

test('a first chapter with several lessons is a course, too', () => {
	const { first, courses } = choicesOf(
		overview(COURSE.slice(1), 'en', () => undefined, undefined),
		undefined
	);
	expect([first?.id, ...courses.map(({ id }) => id)]).toEqual(['one', 'deep', 'classic']);
});

test('a lesson that was only opened leaves the choice as it is', () => {
	expect(choices({}, 'one').goOn).toBeUndefined();
	expect(choices({ one: at('a') }, 'one').goOn).toBeUndefined();
});

test('a returning visitor goes on at the step that was left', () => {
	expect(choices({ one: at('b', 'a') }, 'one').goOn).toEqual({
		lesson: 'one',
		title: 'Step b',
		in: 'Lesson one',
		step: 2,
		of: 2,
		resumed: true
	});
});

test("after a complete lesson, the next one that isn't complete follows, and after the last one the first", () => {
	const done = at('b', 'a', 'b');
	expect(choices({ first: done }, 'first').goOn).toMatchObject({ lesson: 'one', step: 1, resumed: false });
	expect(choices({ first: done, one: done, two: done }, 'first').goOn).toMatchObject({ lesson: 'old' });
	expect(choices({ old: done }, 'old').goOn).toMatchObject({ lesson: 'first' });
	const all = { first: done, one: done, two: done, old: done };
	expect(choices(all, 'old').goOn).toBeUndefined();
	expect(choices(all, 'old').courses.map((course) => course.done)).toEqual([2, 1]);
});
