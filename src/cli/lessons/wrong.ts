// Plays a step's `wrong` attempts, and finds what the learner reads after each.
import { pageLanguageOf } from '../../core/locale/languages.ts';
import { observationHtml } from '../../common/goal-note.ts';
import { shortCommand } from '../../common/program-name.ts';
import { reportHtml } from '../../common/test-report.ts';
import { firstFinding } from '../../core/lesson/guide/findings.ts';
import { checksOf, faultOf, type Lesson, type Step } from '../../core/lesson/lesson-types.ts';
import type { ActionResult } from '../../core/lesson/run/player.ts';
import type { CheckState } from '../../core/lesson/run/runner.ts';
import { textsIn } from '../../languages/all.ts';
import { failedCommands, indented } from './explain.ts';
import { failedDirectives } from './files.ts';
import { formatProblem, htmlToText } from './lint.ts';
import type { LessonPlay } from './play.ts';
import type { LessonReport } from './report.ts';
import { situationOf } from './situation.ts';

/** Plays one `wrong` attempt of the current step, and checks its message in each language. It uses up `play`. */
export function testWrong(play: LessonPlay, nth: number, translations: readonly Lesson[], report: LessonReport): void {
	const { lesson, runner, world } = play;
	const { step } = runner;
	const { attempt, says } = step.wrongs[nth]!;
	const state = runner.state.steps[runner.state.current]!;
	const played = play.attempt(attempt);
	world.sim.runUntil(world.sim.now + 1000);
	const isShown = (one: Lesson): boolean =>
		readableTexts(play, one, played).join('\n').includes(stepIn(one, play).wrongs[nth]!.says);
	if (isSaidLater(step, says) || state.testRound !== undefined || !isShown(lesson)) play.untilDone('here');
	report.tally['CI-4'] += 1 + translations.length;
	report.commands += played.length;
	report.problems.push(...failedDirectives(lesson, attempt, played));
	if (state.done)
		report.problems.push(
			formatProblem(lesson, attempt.line, 'this `wrong` attempt reaches the goals, so the check is too weak.')
		);
	for (const one of [lesson, ...translations]) {
		const wrong = stepIn(one, play).wrongs[nth]!;
		const { line } = wrong.attempt;
		const text = messageIn(play, one);
		report.messages.push({ language: one.language, line, text });
		if (isShown(one)) continue;
		const reads = text ? `Learners read: ${text}` : 'Learners get no message.';
		const problem = [
			`this \`wrong\` attempt should show "${wrong.says}".`,
			...indented([reads, ...failedCommands(played)])
		];
		report.problems.push(formatProblem(one, line, problem.join('\n')));
	}
}

const stepIn = ({ steps }: Lesson, { runner }: LessonPlay): Step => steps[runner.state.current]!;

/** Returns true if a text belongs to a test or to an invariant, which both take time. */
const isSaidLater = (step: Step, says: string): boolean =>
	[
		...checksOf(step).flatMap((check) => (check.test ? check.else.map(({ say }) => say) : [])),
		...(step.always ?? []).map(({ broken }) => broken)
	].some((html) => htmlToText(html).includes(says));

/** Returns a goal's note as text, in the language of `lesson`. */
function noteIn(play: LessonPlay, lesson: Lesson, { say, found }: CheckState, goal: number): string {
	const item = checksOf(play.runner.step)[goal]!.else.findIndex((note) => note.say === say);
	const own = checksOf(stepIn(lesson, play))[goal]!.else[item]?.say ?? say;
	const texts = textsIn(pageLanguageOf(lesson.language));
	const report = play.failure?.goal === goal ? play.failure.report : undefined;
	return htmlToText(reportHtml(report, own || observationHtml(found, texts.observations), texts));
}

function brokenTexts(play: LessonPlay, lesson: Lesson): string[] {
	const names = play.falseInvariants.map(({ name }) => name);
	const reportOf = (i: number) => (play.failure?.invariant === i ? play.failure.report : undefined);
	return (stepIn(lesson, play).always ?? []).flatMap(({ name, broken }, i) =>
		names.includes(name) ? htmlToText(reportHtml(reportOf(i), broken, textsIn(pageLanguageOf(lesson.language)))) : []
	);
}

/** Returns the message that the page shows below the goals, until a trial on a copy finds an input to blame. */
function messageIn(play: LessonPlay, lesson: Lesson): string {
	const { failure, goals, runner } = play;
	// The test has run in this very cluster, so what it has broken there isn't the learner's doing.
	const broken = failure ? (failure.invariant ?? -1) : (runner.step.always ?? []).indexOf(play.falseInvariants[0]!);
	const situation = { ...situationOf(play), broken, hasFailedTest: failure !== undefined };
	const finding = firstFinding(situation);
	const note = (): string => noteIn(play, lesson, situation.open!.check, situation.open!.goal);
	switch (finding?.kind) {
		case 'broken':
			return [brokenTexts(play, lesson)[0], finding.isInNote && note()].filter(Boolean).join(' ');
		case 'test':
			return noteIn(play, lesson, goals[failure!.goal]!, failure!.goal);
		case 'note':
			return note();
		case 'onPath': {
			const { action } = finding;
			if (!action) return '';
			const [text, machine] =
				action.type === 'command' ? [shortCommand(action.text), action.node] : [faultOf(action) ?? '', ''];
			return textsIn(pageLanguageOf(lesson.language)).page.goals.nextCard(text, machine).replaceAll('`', '');
		}
		default:
			return '';
	}
}

/** Returns all that a `wrong` fence may quote: each goal's note, broken invariants, open goals and the commands' output. */
function readableTexts(play: LessonPlay, lesson: Lesson, played: readonly ActionResult[]): string[] {
	const { goals } = play;
	return [
		messageIn(play, lesson),
		...goals.map((check, goal) => noteIn(play, lesson, check, goal)),
		...brokenTexts(play, lesson),
		...checksOf(stepIn(lesson, play)).flatMap(({ goal, test }, i) =>
			goals[i]!.passed || test ? [] : htmlToText(goal)
		),
		...played.map(({ result }) => result.stdout + result.stderr)
	].filter((text) => text !== '');
}
