import { expect, it } from 'vitest';
import { ProgressStore } from '../../../../src/app/storage/progress/progress-store.svelte.ts';
import type { Progress } from '../../../../src/classroom/progress/progress.ts';

const progress = (done: string, answers: Progress['answers']): Progress => ({
	step: done,
	done: [done],
	assisted: [],
	answers
});

it("keeps the steps of both tabs, and an open tab doesn't replace the other one's later answer", () => {
	const [one, two] = [0, 1].map(() => new ProgressStore(['tabs'], () => [])) as [ProgressStore, ProgressStore];
	const early = progress('a', { 'a/predict': { choice: 0, sure: 'guess' } });
	const late = progress('b', { 'a/predict': { choice: 1, sure: 'certain' } });
	one.save('tabs', early);
	two.save('tabs', late);
	expect(one.save('tabs', early)).toMatchObject({ done: ['a', 'b'], answers: late.answers });
	one.clearAnswers('tabs', ['a']);
	expect(one.save('tabs', early).answers).toEqual(early.answers);
});
