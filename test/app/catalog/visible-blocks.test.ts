import { expect, it } from 'vitest';
import { checksOf, predictionsOf, type Block, type Step } from '../../../src/core/lesson/lesson-types.ts';
import { isAfterGoals, visibleBlocks } from '../../../src/app/catalog/visible-blocks.ts';
import { answerKey } from '../../../src/classroom/progress/progress.ts';
import { guidedLessons } from '../../course/guided.ts';
import { courseLesson } from '../../course/course.ts';

const { files } = guidedLessons();
const steps: Step[] = files.flatMap((file) => courseLesson(file).steps);

/** Treats every `after` condition as met. guide.long.test.ts tests the conditions themselves. */
const happened = (): boolean => true;
const isRepair = (block: Block): boolean => block.type === 'fault' && /^(heal|power on)/.test(block.text);

it('blocks after a prediction appear once all earlier predictions have been answered or skipped', () => {
	let held = 0;
	for (const step of steps) {
		const answers: Record<string, unknown> = {};
		for (const prediction of predictionsOf(step)) {
			const open = visibleBlocks(step, answers, false, happened);
			const behind = open.slice(open.indexOf(prediction) + 1);
			expect(open).toContain(prediction);
			expect(behind.filter((block) => !isRepair(block))).toEqual([]);
			held += step.blocks.length - open.length;
			answers[answerKey(step, prediction)] = { choice: -1 };
		}
		expect(visibleBlocks(step, answers, false, happened)).toBe(step.blocks);
	}
	console.log(`${steps.length} steps hold ${held} blocks back`);
	expect(held).toBeGreaterThan(0);
});

it('a step that is done shows everything up to a question after its goals, but one without goals is never done', () => {
	const asking = steps.filter(({ blocks }) => blocks.some(({ type }) => type === 'predict'));
	const without = asking.filter((step) => checksOf(step).length === 0);
	console.log(`${asking.length} steps ask something, ${without.length} of them have no goals`);
	expect(without.length).toBeGreaterThan(0);
	for (const step of asking) {
		const open = visibleBlocks(step, {}, true, happened);
		const late = predictionsOf(step).find((one) => isAfterGoals(step, one));
		if (without.includes(step)) expect(open, step.id).not.toBe(step.blocks);
		else if (late) expect(open.at(-1), step.id).toBe(late);
		else expect(open, step.id).toBe(step.blocks);
	}
});

it('a repair is never hidden behind an unanswered prediction', () => {
	const waiting = steps.flatMap((step) =>
		step.blocks.flatMap((block, i) => {
			if (block.type !== 'predict') return [];
			const next = step.blocks.slice(i).find(({ type }) => type === 'fault');
			const earlier = step.blocks.slice(0, i).filter((one) => one.type === 'predict');
			const answers = Object.fromEntries(earlier.map((one) => [answerKey(step, one), true]));
			return next && isRepair(next) ? [{ step, next, answers }] : [];
		})
	);
	for (const { step, next, answers } of waiting)
		expect(visibleBlocks(step, answers, false, happened), step.id).toContain(next);
	console.log(`${waiting.length} repairs are shown beside an open question`);
	expect(waiting.length).toBeGreaterThan(0);
});
