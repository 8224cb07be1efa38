import { expect, it } from 'vitest';
import { KeptProgress } from '../../../../src/app/work/progress/kept-progress.svelte.ts';
import type { Progress } from '../../../../src/classroom/progress/progress.ts';

const progress = (done: string, answers: Progress['answers']): Progress => ({
	step: done,
	done: [done],
	assisted: [],
	answers
});

it("keeps the steps of both tabs, and an open tab doesn't replace the other one's later answer", () => {
	const [one, two] = [0, 1].map(() => new KeptProgress(['tabs'], () => [])) as [KeptProgress, KeptProgress];
	const early = progress('a', { 'a/predict': { choice: 0, sure: 'guess' } });
	const late = progress('b', { 'a/predict': { choice: 1, sure: 'certain' } });
	one.keep('tabs', early);
	two.keep('tabs', late);
	expect(one.keep('tabs', early)).toMatchObject({ done: ['a', 'b'], answers: late.answers });
	one.forgetAnswers('tabs', ['a']);
	expect(one.keep('tabs', early).answers).toEqual(early.answers);
});
