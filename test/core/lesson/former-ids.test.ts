import { describe, expect, it } from 'vitest';
import { withCurrentStepIds } from '../../../src/classroom/progress/progress.ts';
import { parseLesson } from '../../../src/core/lesson/parse/parse.ts';
import { withMerges } from '../../../src/core/lesson/step-ids.ts';

const lesson = (...headings: string[]) =>
	parseLesson(
		`---\nformat: 1\ntitle: T\nsummary: S\nsource: none\n---\n\n${headings.map((heading) => `## ${heading}\n\nText.\n`).join('\n')}`,
		'mine',
		'en',
		'mine/en.md',
		{ chapter: '' }
	);

describe("a step's former ID", () => {
	it('is in its heading', () => {
		const { steps } = lesson('One {#one was="first uno"}', 'Two {#two view="raft"}');
		expect(steps.map(({ id, was }) => [id, was])).toEqual([
			['one', ['first', 'uno']],
			['two', []]
		]);
	});

	it.each([
		['One {#one was=""}', 8, '`was` is empty'],
		['One {#one was="#first"}', 8, 'Write it without `#`'],
		['One {#one was="two"}', 8, 'a step still has this ID'],
		['One {#one was="old"}\n\n## Three {#three was="old"}', 10, 'two steps say']
	])('is refused with the file, the line and the reason: %s', (heading, line, reason) => {
		expect(() => lesson(heading, 'Two {#two}')).toThrow(`mine/en.md:${line}: `);
		expect(() => lesson(heading, 'Two {#two}')).toThrow(reason);
	});

	it('keeps completed goals and answers', () => {
		const { steps } = lesson('One {#one was="first"}', 'Two {#two}');
		const progress = {
			step: 'first',
			done: ['first', 'two'],
			assisted: ['first'],
			skipped: ['two'],
			answers: { 'first/predict': { choice: 1, sure: 'guess' as const } }
		};
		expect(withCurrentStepIds(progress, steps)).toEqual({
			step: 'one',
			done: ['one', 'two'],
			assisted: ['one'],
			skipped: ['two'],
			answers: { 'one/predict': { choice: 1, sure: 'guess' } }
		});
	});
});

describe('a merged step', () => {
	const quiz = (was: string): string =>
		`\n\n\`\`\`quiz\nask: Why?\nchoices: ["[x] A => So.", "B => So."]\nwas: ${was}\n\`\`\``;
	const after = (heading: string, done: string[], answers = {}) =>
		withCurrentStepIds(
			{ step: 'one', done, assisted: [], answers },
			withMerges(lesson(heading).steps, [['one', 'two']])
		);

	it("isn't ticked by its first half", () => {
		expect(after('Both {#two was="one"}', ['one'])).toMatchObject({ step: 'two', done: ['one'] });
		expect(after('Both {#both was="one two"}', ['one'])).toMatchObject({ step: 'both', done: ['one'] });
		expect(after('Both {#both was="one two"}', ['one', 'two']).done).toContain('both');
	});

	it('only takes the answers to the question that it has kept', () => {
		const [first, second] = [0, 1].map((choice) => ({ choice, sure: 'fairly' }));
		const { answers } = after(`Both {#two was="one"}${quiz('one/quiz')}`, [], {
			'one/quiz': first,
			'one/predict': second
		});
		expect(answers).toEqual({ 'two/one-quiz': first, 'one/predict': second });
		expect(() => lesson(`Both {#two}${quiz('one')}`)).toThrow("`was` names the question's earlier step");
	});
});
