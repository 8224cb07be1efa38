import { expect, test } from 'vitest';
import { answerDueAt } from '../../../src/app/catalog/answer-due.ts';
import { answerKey } from '../../../src/classroom/progress/progress.ts';
import { checksOf, predictionsOf } from '../../../src/core/lesson/lesson-types.ts';
import { guidedLessons } from '../../course/guided.ts';
import { courseLesson } from '../../course/course.ts';

test('a step is over once the results of its predictions have been shown', () => {
	const { files } = guidedLessons();
	const steps = files.flatMap((file) => courseLesson(file).steps);
	let late = 0;
	for (const step of steps) {
		const [prediction] = predictionsOf(step);
		if (!prediction?.afterMs || checksOf(step).length === 0) continue;
		late++;
		const checks = checksOf(step).map(() => ({ passed: true, say: '', at: 1000 }));
		const answers = { [answerKey(step, prediction)]: { choice: 0 } };
		const end = 1000 + prediction.afterMs;
		expect(answerDueAt(step, { checks, verdicts: [undefined] }, answers), step.id).toBe(end);
		expect(answerDueAt(step, { checks, verdicts: [{ came: [0] }] }, answers), step.id).toBe(0);
		expect(answerDueAt(step, { checks, verdicts: [undefined] }, {}), step.id).toBe(0);
	}
	console.log(`${late} steps answer a question a while after their goals`);
	expect(late).toBeGreaterThan(0);
});

test("a step isn't over while the command that reveals the answer is running, unless it takes too long", () => {
	const { files } = guidedLessons();
	const step = courseLesson(files.find(({ id, language }) => id === 'deep-dive-managers' && language === 'en')!)
		.steps[0]!;
	const [prediction] = predictionsOf(step);
	const checks = checksOf(step).map(() => ({ passed: true, say: '', at: 1000 }));
	const answers = { [answerKey(step, prediction!)]: { choice: 0 } };
	expect(answerDueAt(step, { checks, verdicts: [undefined] }, answers, true)).toBe(11_000);
	expect(answerDueAt(step, { checks, verdicts: [undefined] }, answers, false)).toBe(0);
	expect(answerDueAt(step, { checks, verdicts: [{ came: [2] }] }, answers, true)).toBe(0);
});
