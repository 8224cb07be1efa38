import { expect, it } from 'vitest';
import { isDeedOf } from '../../../../src/app/course/autoplay/deeds.ts';
import { LessonPlay } from '../../../../src/cli/lessons/play.ts';
import type { Attempt } from '../../../../src/core/lesson/lesson-types.ts';
import { readLesson } from '../../../../src/site/find-lessons.ts';
import { Guided } from './guided.ts';
import { chosen } from '../../../lessons/chosen.ts';
import { guidedLessons } from '../../../lessons/guided.ts';

const { files, course } = guidedLessons();
const lessons = files.filter(({ language }) => language === 'en').map((file) => readLesson(file, course));

/** Plays a solution as somebody who waits until the page shows its next command. @returns what it never showed */
function follow(learner: Guided, { actions }: Attempt): string[] {
	const hidden: string[] = [];
	for (const action of actions) {
		const isHidden = (): boolean => {
			learner.answer();
			const { step, open } = learner.guide;
			const blocks = step.blocks.filter((block) =>
				block.type === 'command'
					? action.type === 'command' && block.command.text === action.text && block.command.node === action.node
					: block.type === 'fault' && isDeedOf({ t: 0, step: 0, command: undefined, text: block.text }, action)
			);
			return blocks.length > 0 && !blocks.some((block) => open.includes(block));
		};
		for (let seconds = 0; isHidden() && seconds < 120; seconds += 5) learner.wait(5);
		if (isHidden()) hidden.push(JSON.stringify(action));
		learner.play.attempt({ actions: [action] });
	}
	return hidden;
}

it.each(chosen(lessons))('$id: whoever follows a step sees all of it, and can go on', (lesson) => {
	const learner = new Guided(new LessonPlay(lesson));
	let gates = 0;
	for (const [index, step] of lesson.steps.entries()) {
		learner.play.enter(index);
		const [solution] = step.solutions;
		if (solution) expect.soft(follow(learner, solution), `${step.id}: never shown`).toEqual([]);
		learner.notes.measured[step.id] = true;
		learner.play.untilDone();
		learner.answer();
		for (let seconds = 0; !learner.guide.isOver && seconds < 60; seconds += 5) learner.wait(5);
		const { todo, undone, isOver, open } = learner.guide;
		expect.soft({ todo, undone, isOver }, step.id).toEqual({ todo: undefined, undone: [], isOver: true });
		const end = step.gates?.find(({ awaited }) => awaited.type === 'branch')?.from ?? step.blocks.length;
		expect.soft(open.length, step.id).toBe(end);
		gates += step.gates?.length ?? 0;
	}
	console.log(`${lesson.id}: ${lesson.steps.length} steps with ${gates} parts that wait`);
});
