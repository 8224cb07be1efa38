import { formatAction, solutionOf, type Lesson, type Step } from '../../core/lesson/lesson-types.ts';
import { isReadOnlyCommand } from '../../core/lesson/script/read-only-commands.ts';
import type { ActionResult } from '../../core/lesson/run/player.ts';
import type { Recording } from '../../core/world/recording.ts';
import { told } from './lint.ts';
import { LessonPlay } from './play.ts';
import type { LessonReport } from './report.ts';

/** Chooses the commands to leave out, by their number within the lesson. */
export type Mutated = (nth: number) => boolean;

/**
 * Runs a solution again and again, each time without one of its commands or changes to files. If it still reaches the goals, nothing checks
 * what that command does. Faults and waits always stay, and a command that failed counts as one that only looks.
 * @param played what the complete solution printed
 */
export function needlessCommands(
	{ lesson, step, entry, played }: { lesson: Lesson; step: Step; entry: Recording; played: readonly ActionResult[] },
	mutated: Mutated,
	report: LessonReport
): void {
	const { actions, line } = step.solutions[0]!;
	const before = lesson.steps.slice(0, lesson.steps.indexOf(step)).flatMap(solutionOf).length;
	actions.forEach((left, i) => {
		if (left.type === 'fault' || left.type === 'wait' || !mutated(before + i)) return;
		report.mutations++;
		report.tally['CI-12']++;
		const copy = new LessonPlay(lesson, entry);
		copy.attempt({ actions: actions.filter((_, j) => j !== i) });
		if (!copy.untilDone()) return;
		const harmless = (left.type === 'command' && isReadOnlyCommand(left.text)) || played[i]!.result.code !== 0;
		const text = told(lesson, line, `step \`${step.id}\` reaches its goals without \`${formatAction(left)}\`.`);
		if (harmless) report.needless.push(text);
		else
			report.problems.push(
				`${text} Add a goal for what ${left.type === 'command' ? 'the command' : 'it'} changes, or remove it.`
			);
	});
}
