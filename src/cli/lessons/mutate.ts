import { solutionOf, type Lesson, type Step } from '../../core/lesson/lesson-types.ts';
import type { Played } from '../../core/lesson/player.ts';
import type { Recording } from '../../core/world/recording.ts';
import { told } from './lint.ts';
import { LessonPlay } from './play.ts';
import type { LessonReport } from './report.ts';

/** Commands that only show something. A solution may contain them without needing them. */
const LOOKS: readonly RegExp[] = [
	/^docker$/,
	/^docker(?: -\S+ \S+)*(?: \w+)? (?:ls|ps|inspect|info|version|images|logs|events|port|top)\b/,
	// Later steps use the variable.
	/^export /,
	/^tar -?t/,
	/^docker swarm (?:join-token|unlock-key)\b(?!.*--rotate)/,
	/^(?:curl|wget|ls|cat|ping|dig|nslookup|lsmod|swarm list|sleep \d+(?:; docker (?:-\S+ \S+ )*(?:\w+ )?(?:ps|info|ls)\b.*)?$)/
];

/** Chooses the commands to leave out, by their number within the lesson. */
export type Mutated = (nth: number) => boolean;

/**
 * Runs a solution again and again, each time without one of its commands. If it still reaches the goals, nothing checks
 * what that command does. Faults and waits always stay, and a command that failed counts as one that only looks.
 * @param played what the complete solution printed
 */
export function needlessCommands(
	{ lesson, step, entry, played }: { lesson: Lesson; step: Step; entry: Recording; played: readonly Played[] },
	mutated: Mutated,
	report: LessonReport
): void {
	const { actions, line } = step.solutions[0]!;
	const before = lesson.steps.slice(0, lesson.steps.indexOf(step)).flatMap(solutionOf).length;
	actions.forEach((left, i) => {
		if (left.type !== 'command' || !mutated(before + i)) return;
		report.mutations++;
		report.tally['CI-12']++;
		const copy = new LessonPlay(lesson, entry);
		copy.attempt({ actions: actions.filter((_, j) => j !== i) });
		if (!copy.untilDone()) return;
		const harmless = LOOKS.some((look) => look.test(left.text)) || played[i]!.result.code !== 0;
		const text = told(lesson, line, `step \`${step.id}\` reaches its goals without \`${left.node}$ ${left.text}\`.`);
		if (harmless) report.needless.push(text);
		else report.problems.push(`${text} Add a goal for what the command changes, or remove it.`);
	});
}
