import { hasCommand } from '../lesson/script/same-command.ts';
import { solutionOf, type Lesson } from '../lesson/lesson-types.ts';
import type { LessonState } from '../lesson/run/runner.ts';
import type { Input } from '../world/recording.ts';

/** When the page plays a command, it clears the line, types the command and presses Enter, all in one input. */
const WHOLE_LINE = /^\x05\x15(?:\x1b\[200~)?([^]*?)(?:\x1b\[201~)?\r$/;

export const isWholeLine = (keys: string): boolean => WHOLE_LINE.test(keys);

/**
 * Returns true if the input is a command that was run automatically. `visitors` commands are excluded, because learners
 * send them by toggling the simulated visitors.
 */
const isRunForLearner = (input: Input): boolean =>
	input.type === 'run' && !/^visitors [^\s;&|`$<>]+$/.test(input.command);

/** Returns the IDs of the steps that the learner completed without automatic help, judging by the recorded inputs. */
export function ownSteps(lesson: Lesson, inputs: readonly Input[], { steps }: LessonState): string[] {
	const reachedAt = steps.map(({ done, checks }) => (done ? Math.max(0, ...checks.map(({ at = 0 }) => at)) : Infinity));
	const played = playedSteps(lesson, inputs, reachedAt);
	// Count steps only in order, because a goal such as "the service is gone" is already true at the start. Allow a gap
	// of one step, because Undo can leave the previous step incomplete.
	const isInOrder = (index: number): boolean =>
		index < 2 || Math.min(reachedAt[index - 1]!, reachedAt[index - 2]!) <= (reachedAt[index] || Infinity);
	return steps.filter(({ done }, i) => done && !played.has(i) && isInOrder(i)).map(({ id }) => id);
}

/**
 * Returns the indexes of the steps that were played automatically, either by jumping to a later step or by running the
 * solution.
 */
function playedSteps(lesson: Lesson, inputs: readonly Input[], reachedAt: readonly number[]): Set<number> {
	const played = new Set<number>();
	/**
	 * Steps entered before the first keystroke. If the learner jumped ahead, all of these steps were played
	 * automatically, even those without commands.
	 */
	const beforeKeys = new Set<number>();
	let hasTyped = false;
	let index = -1;
	for (const input of inputs) {
		hasTyped ||= input.type === 'key';
		if (input.type === 'step') {
			const entered = lesson.steps.findIndex(({ id }) => id === input.step);
			// Ignore unknown IDs, because incidents also record their milestones as `step` inputs.
			if (entered >= 0) index = entered;
			if (!hasTyped) beforeKeys.add(index);
		}
		const isRun = isRunForLearner(input);
		if (index >= 0 && input.t <= reachedAt[index]! && (isRun || isSolutionLine(input, lesson, index)))
			played.add(index);
		if (isRun && !hasTyped) for (const passed of beforeKeys) played.add(passed);
	}
	return played;
}

/**
 * Returns true if the input is a solution command of this step, typed by the page. Commands that also occur in earlier
 * steps don't count, because the page retypes `export` lines after a jump.
 */
function isSolutionLine(input: Input, { steps }: Lesson, index: number): boolean {
	const line = input.type === 'key' ? WHOLE_LINE.exec(input.data)?.[1]?.replaceAll('\r', '\n') : undefined;
	if (line === undefined) return false;
	return steps.findIndex((step) => hasCommand(solutionOf(step), line)) === index;
}
