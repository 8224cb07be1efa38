// Finds goals that are only true for an instant. The cluster passes through such a state on its way to others too, so a
// wrong solution gets the tick, and a real swarm, which is only polled, may never show it.
import { evaluateCheck } from '../../core/lesson/expressions/evaluate.ts';
import { checksOf, type Check, type Lesson } from '../../core/lesson/lesson-types.ts';
import { formatProblem } from './lint.ts';
import { LessonPlay } from './play.ts';

/** How long a goal has to stay true if the learner does nothing, in virtual ms. */
const INSTANT_MS = 500;

function isTrue(check: Check, { runner }: LessonPlay): boolean {
	const { now, before } = runner.snapshots();
	return evaluateCheck(check, now, before).passed;
}

/** Plays the main solutions, and returns a warning for each goal that turns false again by itself, right after its tick. */
export function fleetingGoals(lesson: Lesson): string[] {
	const play = new LessonPlay(lesson);
	return lesson.steps.flatMap((step, index) => {
		play.enter(index);
		if (step.solutions[0]) play.attempt(step.solutions[0]);
		if (!play.untilDone()) return [];
		const { goals } = play;
		play.until(() => false, INSTANT_MS);
		const recording = play.world.recording();
		return checksOf(step).flatMap((check, i) => {
			const { at } = goals[i]!;
			if (check.test || at === undefined || isTrue(check, play)) return [];
			// The solution's later actions may have ended that state, so look again without them.
			const inputs = recording.inputs.filter(({ t }) => t <= at);
			// An action that began in the very millisecond of the tick may have caused it, or may end it.
			if (inputs.at(-1)?.t === at) return [];
			if (isTrue(check, new LessonPlay(lesson, { ...recording, inputs, end: at + INSTANT_MS }))) return [];
			const problem =
				'this goal is only true for an instant, while the cluster is on its way to another state. Ask for a state that lasts.';
			return formatProblem(lesson, check.line, problem);
		});
	});
}
