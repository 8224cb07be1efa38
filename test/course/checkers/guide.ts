import { expect } from 'vitest';
import { matchesAction } from '../../../src/core/lesson/guide/learner-actions.ts';
import type { Action } from '../../../src/core/lesson/lesson-types.ts';
import { isTurnTaken } from '../../../src/core/lesson/turn/turn.ts';
import { Guided } from '../../app/state/guided.ts';
import type { Checker } from './checked-play.ts';

const INTERRUPTED = 130;

function isHidden(learner: Guided, action: Action): boolean {
	learner.answer();
	const { step, open } = learner.guide;
	const blocks = step.blocks.filter((block) =>
		block.type === 'command'
			? action.type === 'command' && block.command.text === action.text && block.command.node === action.node
			: block.type === 'fault' && matchesAction({ t: 0, seq: 0, step: 0, command: undefined, text: block.text }, action)
	);
	return blocks.length > 0 && !blocks.some((block) => open.includes(block));
}

/**
 * Checks that a learner who follows a step sees all of its blocks, and can continue. This learner waits for each command to
 * appear. Waiting advances the shared simulation, so the checker switches to a copy at the first wait.
 */
export const guide: Checker = (play) => {
	const { id, steps } = play.lesson;
	const learner = new Guided(play);
	const hasCopy = (): boolean => learner.play !== play;
	const waitWhile = (isWaiting: () => boolean, most: number): boolean => {
		for (let seconds = 0; isWaiting(); seconds += 5) {
			if (seconds >= most) return false;
			if (!hasCopy()) learner.play = play.copy();
			learner.wait(5);
		}
		return true;
	};
	return {
		beforeStep(index) {
			if (hasCopy()) learner.play.enter(index);
		},
		beforeAction(action) {
			const isShown = waitWhile(() => isHidden(learner, action), 120);
			expect.soft(isShown, `the page shows ${JSON.stringify(action)}`).toBe(true);
			if (hasCopy()) learner.play.attempt({ actions: [action] });
		},
		afterAction(action) {
			const { world, runner } = learner.play;
			if (action.type !== 'command') return;
			const cards = runner.step.blocks
				.filter((block) => block.type === 'command')
				.filter(({ command }) => command.text === action.text && command.node === action.node);
			if (cards.length === 0 || [0, INTERRUPTED].includes(world.view.commands.at(-1)?.code ?? 0)) return;
			const isMarked = cards.some(({ isMeantToFail }) => isMeantToFail);
			expect.soft(isMarked, `${runner.step.id}: \`${action.text}\` fails, so its fence needs \`fails\``).toBe(true);
		},
		afterStep(index) {
			const step = steps[index]!;
			learner.notes.measured[step.id] = true;
			if (hasCopy()) learner.play.untilDone();
			learner.answer();
			waitWhile(() => !learner.guide.isOver, 60);
			const { todo, undone, isOver, open, state } = learner.guide;
			expect.soft({ todo, undone, isOver }, step.id).toEqual({ todo: undefined, undone: [], isOver: true });
			const unticked = open.filter((one) => one.type === 'command' && one.turn && !isTurnTaken(one, state));
			expect.soft(unticked, `${step.id}: turns without a check mark`).toEqual([]);
			const end = step.gates?.find(({ awaited }) => awaited.type === 'branch')?.from ?? step.blocks.length;
			expect.soft(open.length, step.id).toBe(end);
		},
		atEnd() {
			const gates = steps.flatMap((step) => step.gates ?? []).length;
			console.log(
				`${id}: ${steps.length} steps with ${gates} parts that wait${hasCopy() ? ', followed on a copy' : ''}`
			);
		}
	};
};
