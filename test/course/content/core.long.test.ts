// Tests the size of the core, and that its learners have something to decide.
import { expect, test } from 'vitest';
import { lintLesson } from '../../../src/cli/lessons/lint.ts';
import { newReport } from '../../../src/cli/lessons/report.ts';
import { formatAction, mainSteps, solutionOf, type Lesson, type Step } from '../../../src/core/lesson/lesson-types.ts';
import { COMPLETE_LANGUAGES, type Language } from '../../../src/core/locale/languages.ts';
import { COURSE, courseLesson } from '../course.ts';

const { chapters, electives } = COURSE.course;
const lessonOf = (id: string, language: Language = 'en'): Lesson =>
	courseLesson(COURSE.files.find((file) => file.id === id && file.language === language)!);
const CORE = chapters.flatMap(({ lessons }) => lessons).filter((id) => !electives!.includes(id));

/** Returns true if the step's solution has a command, a fault or an edit that no card shows. */
function isTask(step: Step): boolean {
	const cards = step.blocks.flatMap((block) => {
		if (block.type === 'command') return formatAction({ type: 'command', ...block.command });
		if (block.type === 'change') return JSON.stringify(block.change.lines);
		return block.type === 'fault' ? `fault ${block.text}` : [];
	});
	return solutionOf(step).some((action) => {
		if (action.type === 'wait') return false;
		const text = action.type === 'change' ? JSON.stringify(action.lines) : formatAction(action);
		return !cards.includes(text.replace(/^(?:#|\w+\$) (?=fault )/, ''));
	});
}

const needsOnlyClicks = (step: Step): boolean => !isTask(step) && !step.blocks.some(({ turn }) => turn);

test.each(COMPLETE_LANGUAGES)('the core takes 150 minutes at most in %s', (language) => {
	const rows = CORE.map((id) => {
		const lesson = lessonOf(id, language);
		const steps = mainSteps(lesson.steps);
		const stats = lintLesson(lesson, newReport(lesson).tally).steps.filter(({ step }) =>
			steps.some(({ id }) => id === step)
		);
		const sum = (key: 'words' | 'minutes'): number => stats.reduce((total, one) => total + one[key], 0);
		const minutes = lesson.minutes - (lesson.sideMinutes ?? 0);
		expect(sum('minutes'), id).toBeLessThanOrEqual(minutes);
		return { id, minutes, words: sum('words'), steps: steps.length, tasks: steps.filter(isTask).length };
	});
	for (const { id, minutes, words, steps, tasks } of rows)
		console.log(`${id}: ${minutes} minutes, ${words} words of prose, ${steps} steps, ${tasks} tasks`);
	expect(rows.length).toBeGreaterThan(0);
	expect(rows.reduce((sum, { minutes }) => sum + minutes, 0)).toBeLessThanOrEqual(150);
});

test('after the first lesson, no three steps in a row need only clicks', () => {
	const steps = CORE.slice(1).flatMap((id) => mainSteps(lessonOf(id).steps).map((step) => ({ id, step })));
	const starts = steps.filter(
		(_, i) => i + 3 <= steps.length && steps.slice(i, i + 3).every(({ step }) => needsOnlyClicks(step))
	);
	console.log(`${steps.filter(({ step }) => needsOnlyClicks(step)).length} of ${steps.length} steps need only clicks`);
	expect(starts.map(({ id, step }) => `${id}/${step.id}`)).toEqual([]);
});

test('a lesson that ends before its side trips has its own key points', () => {
	const ends = CORE.map((id) => ({ id, last: mainSteps(lessonOf(id).steps).at(-1)! }));
	expect(ends.filter(({ last }) => !last.blocks.some(({ type }) => type === 'remember')).map(({ id }) => id)).toEqual(
		[]
	);
});

test("a fault's card has a single fault, because its button can't run two", () => {
	const cards = CORE.flatMap((id) =>
		lessonOf(id).steps.flatMap(({ blocks }) => blocks.filter((one) => one.type === 'fault'))
	);
	expect(cards.filter(({ text }) => text.trim().includes('\n'))).toEqual([]);
	expect(cards.length).toBeGreaterThan(0);
});

test('no incident is offered twice', () => {
	const offered = CORE.flatMap((id) => COURSE.course.incidents!.get(id) ?? []);
	expect(offered).toEqual([...new Set(offered)]);
	expect(offered.length).toBeGreaterThan(0);
});
