import { formatAction, solutionOf, type Lesson, type Step } from '../../core/lesson/lesson-types.ts';
import { onlyLooks } from '../../core/lesson/script/command-effects.ts';
import type { ActionResult } from '../../core/lesson/run/player.ts';
import type { Recording } from '../../core/world/recording.ts';
import { UNCHECKED_ADVICE, cardOf, opensCards } from './cards.ts';
import { formatProblem } from './lint.ts';
import { LessonPlay } from './play.ts';
import type { LessonReport } from './report.ts';

/** Selects the commands to omit, by their index within the lesson. */
export type MutationFilter = (nth: number) => boolean;

/**
 * Reruns a solution with one command or file change omitted at a time, and reports those that the goals don't need.
 * Read-only and failed commands only get a note. Faults, waits and optional cards are never omitted.
 * @param played the results of the complete solution
 */
export function needlessCommands(
	{ lesson, step, entry, played }: { lesson: Lesson; step: Step; entry: Recording; played: readonly ActionResult[] },
	mutated: MutationFilter,
	report: LessonReport
): void {
	const { actions, line } = step.solutions[0]!;
	const before = lesson.steps.slice(0, lesson.steps.indexOf(step)).flatMap(solutionOf).length;
	actions.forEach((left, i) => {
		if (left.type === 'fault' || left.type === 'wait' || !mutated(before + i)) return;
		const card = cardOf(step, left);
		if (card?.isOptional) return;
		report.mutations++;
		report.tally['CI-12']++;
		const copy = new LessonPlay(lesson, entry);
		copy.attempt({ actions: actions.filter((_, j) => j !== i) });
		if (!copy.untilDone()) return;
		const harmless = (left.type === 'command' && onlyLooks(left.text)) || played[i]!.result.code !== 0;
		const text = formatProblem(
			lesson,
			line,
			`step \`${step.id}\` reaches its goals without \`${formatAction(left)}\`.`
		);
		if (harmless) report.needless.push(card && !opensCards(step, card) ? `${text} ${UNCHECKED_ADVICE}` : text);
		else
			report.problems.push(
				`${text} Add a goal for what ${left.type === 'command' ? 'the command' : 'it'} changes, or remove it.`
			);
	});
}
