import { expect, it } from 'vitest';
import type { ClassLesson } from '../../../src/classroom/table/standing.ts';
import { resultsByLesson, uploadsIn } from '../../../src/cli/grade/earlier-results.ts';
import { gradescopeResults } from '../../../src/cli/grade/gradescope.ts';

/** Makes lessons from "id title steps". */
const lessonsOf = (all: string[]): ClassLesson[] =>
	all
		.map((one) => one.split(' '))
		.map(([id, title, steps = 2]) => ({ id, title, steps: Array.from({ length: Number(steps) }) }) as ClassLesson);

function grade(tests: object[], lessons: ClassLesson[]): { score: number }[] {
	const earlier = resultsByLesson(uploadsIn([{ results: { tests } }]), lessons, (title) => title === 'Replaced');
	const refused = [{ source: 'a.json', why: 'json' as const }];
	return (JSON.parse(gradescopeResults(undefined, lessons, refused, earlier)) as { tests: { score: number }[] }).tests;
}

/** Returns results as 1.21.0 wrote them, with 10 points for the first lesson and 5 for the second. */
const oldResults = (titles: string[]): object[] =>
	titles.map((name, i) => ({ name, score: 10 - 5 * i, output: `${2 - i} of 2 steps confirmed` }));

it.each([
	['namesakes', ['A', 'A'], ['a A', 'b A'], [10, 5]],
	['the first namesake renamed', ['A', 'A'], ['a New', 'b A'], [10, 5]],
	['a new namesake', ['A'], ['a A', 'b A'], [10, 0]],
	['a changed title', ['A', 'B'], ['a New', 'b B'], [10, 5]],
	['another order', ['A', 'B'], ['b B', 'a A'], [5, 10]],
	['a lesson that was added in front', ['A'], ['c C', 'a A'], [0, 10]],
	['a lesson that was replaced', ['Replaced', 'B'], ['c C', 'b B'], [0, 5]],
	['a longer lesson in the same place', ['A', 'B'], ['c C 3', 'b B'], [0, 5]]
])('results without IDs keep their points with %s', (_, titles, lessons, scores) => {
	expect(grade(oldResults(titles), lessonsOf(lessons)).map(({ score }) => score)).toEqual(scores);
});

it('new results follow their lessons through any change of titles and order', () => {
	const tests = grade(oldResults(['A', 'A']), lessonsOf(['a A', 'b A']));
	expect(grade(tests, lessonsOf(['c A', 'b Other 5', 'a New'])).map(({ score }) => score)).toEqual([0, 5, 10]);
});
