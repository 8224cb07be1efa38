// Plays a step's `wrong` attempts, and finds what the learner reads after each.
import { firstFinding } from '../../core/lesson/guide/findings.ts';
import { checksOf, type Attempt, type Lesson, type Step } from '../../core/lesson/lesson-types.ts';
import type { ActionResult } from '../../core/lesson/run/player.ts';
import type { Recording } from '../../core/world/recording.ts';
import { failedCommands, indented } from './explain.ts';
import { failedDirectives } from './files.ts';
import { formatProblem, htmlToText } from './lint.ts';
import { brokenText, messageText, noteText, stepIn } from './message-text.ts';
import { PageReader } from './page-reader.ts';
import { LessonPlay } from './play.ts';
import type { LessonReport } from './report.ts';
import { situationOf } from './situation.ts';

/**
 * Plays one `wrong` attempt of the current step, and checks what it quotes in each language. It uses up `play`.
 * @param listsMessages true to report the page's message in any case, which can take several trials on copies
 */
export function testWrong(
	play: LessonPlay,
	nth: number,
	translations: readonly Lesson[],
	report: LessonReport,
	listsMessages = false
): void {
	const { lesson, runner, world } = play;
	const { step } = runner;
	const { attempt, says } = step.wrongs[nth]!;
	const state = runner.state.steps[runner.state.current]!;
	const entry = world.recording();
	const played = play.attempt(attempt);
	world.sim.runUntil(world.sim.now + 1000);
	const isShown = (one: Lesson): boolean =>
		readableTexts(play, one, played).join('\n').includes(stepIn(one, play).wrongs[nth]!.says);
	if (says === '' || isSaidLater(step, says) || state.testRound !== undefined || !isShown(lesson))
		play.untilDone('here');
	report.tally['CI-4'] += 1 + translations.length;
	report.commands += played.length;
	report.problems.push(...failedDirectives(lesson, attempt, played));
	if (state.done)
		report.problems.push(
			formatProblem(lesson, attempt.line, 'this `wrong` attempt reaches the goals, so the check is too weak.')
		);
	let reader: PageReader | undefined;
	for (const one of [lesson, ...translations].filter((language) => listsMessages || !isShown(language))) {
		reader ??= readerAfter(lesson, entry, attempt);
		const wrong = stepIn(one, play).wrongs[nth]!;
		const { line } = wrong.attempt;
		const text = reader.message(one);
		report.messages.push({ language: one.language, line, text, rule: reader.finding()?.rule });
		if (isShown(one) || text.includes(wrong.says)) continue;
		const reads = text ? `Learners read: ${text}` : 'Learners get no message.';
		const problem = [
			`this \`wrong\` attempt should show "${wrong.says}".`,
			...indented([reads, ...failedCommands(played)])
		];
		report.problems.push(formatProblem(one, line, problem.join('\n')));
	}
}

/** Returns a reader who has made a `wrong` attempt in a new simulation, and has waited for as long as the page suggests. */
function readerAfter(lesson: Lesson, entry: Recording, attempt: Attempt): PageReader {
	const reader = new PageReader(new LessonPlay(lesson, entry));
	reader.play.attempt(attempt);
	reader.wait();
	return reader;
}

/** Returns true if a text belongs to a test or to an invariant, which both take time. */
const isSaidLater = (step: Step, says: string): boolean =>
	[
		...checksOf(step).flatMap((check) => (check.test ? check.else.map(({ say }) => say) : [])),
		...(step.always ?? []).map(({ broken }) => broken)
	].some((html) => htmlToText(html).includes(says));

/** Returns what a `wrong` fence may quote without a trial: notes, broken invariants, open goals and the commands' output. */
function readableTexts(play: LessonPlay, lesson: Lesson, played: readonly ActionResult[]): string[] {
	const { goals, falseInvariants, runner } = play;
	return [
		messageText(play, lesson, firstFinding(situationOf(play))),
		...goals.map((_, goal) => noteText(play, lesson, goal)),
		...falseInvariants.map((one) => brokenText(play, lesson, runner.step.always!.indexOf(one))),
		...checksOf(stepIn(lesson, play)).flatMap(({ goal, test }, i) =>
			goals[i]!.passed || test ? [] : htmlToText(goal)
		),
		...played.map(({ result }) => result.stdout + result.stderr)
	];
}
