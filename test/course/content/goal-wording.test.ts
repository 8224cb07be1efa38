// Tests that goals read as something to do, and that no note sends learners to a menu.
import { expect, test } from 'vitest';
import { htmlToText } from '../../../src/cli/lessons/lint.ts';
import { checksOf } from '../../../src/core/lesson/lesson-types.ts';
import { courseLesson } from '../course.ts';
import { guidedLessons } from '../guided.ts';

const checks = guidedLessons().files.flatMap((file) => courseLesson(file).steps.flatMap(checksOf));

test('no goal is worded as if it were already reached', () => {
	const goals = checks.map(({ goal }) => htmlToText(goal));
	expect(goals.filter((goal) => /^(?:You\b|There\b|你|已)/.test(goal))).toEqual([]);
});

test('notes use `restart` instead of directions to the menu', () => {
	const notes = checks.flatMap((check) => check.else.map(({ say }) => say));
	expect(notes.filter((say) => /Stuck\?|卡住了？/.test(say))).toEqual([]);
});
