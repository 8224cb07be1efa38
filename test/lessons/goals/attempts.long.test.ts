// Wrong attempts, other solutions, and solutions without one of their commands. Each of them plays the lesson up to its step again.
import { expect, test } from 'vitest';
import { testLanguages } from '../../../src/cli/lessons/test.ts';
import { chosen } from '../chosen.ts';
import { guidedLessons } from '../guided.ts';
import { courseLesson } from '../course.ts';

/** Of how many commands of a solution one is left out, to see whether a goal misses it (all: `lesson test --mutate`). */
const MUTATED = 10;

const { files } = guidedLessons();

test.each(chosen(files.filter(({ language }) => language === 'en')))('$id holds, in every language', ({ id }) => {
	const reports = testLanguages(files.filter((file) => file.id === id).map(courseLesson), {
		seeds: 0,
		mutate: (nth) => nth % MUTATED === MUTATED - 1
	});
	const { wrongs, alternatives, mutations } = reports[0]!;
	console.log(`${id}: ${wrongs} wrong attempts, ${alternatives} other solutions, ${mutations} commands left out`);
	expect(reports.flatMap(({ problems }) => problems)).toEqual([]);
	expect(wrongs + alternatives).toBeGreaterThan(0);
});
