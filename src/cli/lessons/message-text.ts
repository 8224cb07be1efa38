// Turns what the page shows below a step's goals into plain text. Each function takes a play, and its lesson in the
// language that the text should have.
import { codedHtml, goalNoteHtml, observationHtml } from '../../common/goal-note.ts';
import { findingHtml, obstacleParts, type offerAfter } from '../../common/step-message.ts';
import { reportHtml } from '../../common/test-report.ts';
import { isObstacle, type GuideFinding, type Obstacle } from '../../core/lesson/guide/finding.ts';
import { openCheck, openGoal } from '../../core/lesson/guide/left-over.ts';
import { checksOf, formatAction, type Lesson, type Step } from '../../core/lesson/lesson-types.ts';
import type { CheckState } from '../../core/lesson/run/runner.ts';
import { pageLanguageOf } from '../../core/locale/languages.ts';
import { textsIn } from '../../languages/all.ts';
import { problemText } from '../../languages/narration/problem-text.ts';
import { htmlToText } from './lint.ts';
import type { LessonPlay } from './play.ts';

export const stepIn = ({ steps }: Lesson, { runner }: LessonPlay): Step => steps[runner.state.current]!;

const textsOf = ({ language }: Lesson): ReturnType<typeof textsIn> => textsIn(pageLanguageOf(language));

function noteHtml(play: LessonPlay, lesson: Lesson, goal: number | undefined): string {
	const { failure, runner } = play;
	goal ??= failure?.goal ?? openGoal(play.lesson, runner.state.current, play.facts) ?? -1;
	const check: Partial<CheckState> = play.goals[goal] ?? {};
	const { say = '', found } = check;
	const item = checksOf(runner.step)[goal]?.else.findIndex((note) => note.say === say) ?? -1;
	const own = checksOf(stepIn(lesson, play))[goal]?.else[item]?.say ?? say;
	const texts = textsOf(lesson);
	const report = failure?.goal === goal ? failure.report : undefined;
	return reportHtml(report, goalNoteHtml(check, observationHtml(found, texts.observations), own), texts);
}

/** Returns a goal's note. By default, that's the goal whose test has failed, or else the first open one. */
export const noteText = (play: LessonPlay, lesson: Lesson, goal?: number): string =>
	htmlToText(noteHtml(play, lesson, goal));

/** Returns what the page says about a broken invariant. */
export function brokenText(play: LessonPlay, lesson: Lesson, invariant: number): string {
	const report = play.failure?.invariant === invariant ? play.failure.report : undefined;
	return htmlToText(reportHtml(report, stepIn(lesson, play).always![invariant]!.broken, textsOf(lesson)));
}

function obstacleTexts(play: LessonPlay, lesson: Lesson, obstacle: Obstacle): string[] {
	const { obstacle: t, diagnosis, page } = textsOf(lesson);
	const { invariant, repair, blame, restart } = obstacle;
	const { note, problem, remark } = obstacleParts(obstacle, noteText(play, lesson), t);
	const button = blame ? diagnosis.goBack : restart && (restart === 'own' ? page.step.again : t.useOurs);
	return [
		invariant === undefined ? '' : brokenText(play, lesson, invariant),
		note,
		htmlToText(codedHtml(problemText(problem, diagnosis) + remark + (repair ? t.repair : ''))),
		repair ? `[${formatAction(repair)}]` : button ? `[${button}]` : ''
	];
}

/** Returns a finding's whole message. Cards and buttons are in brackets. */
export function messageText(
	play: LessonPlay,
	lesson: Lesson,
	finding: GuideFinding | undefined,
	offer?: ReturnType<typeof offerAfter>
): string {
	const { page, observations } = textsOf(lesson);
	const context = {
		note: () => noteHtml(play, lesson, undefined),
		now: () => play.world.sim.now,
		nameFault: (text: string) => text
	};
	const falsePart = offer && openCheck(play.lesson, play.runner.state.current, play.facts)?.falsePart;
	const offers = { compare: `[${page.goals.compare}]`, hint: `[${page.step.hint}]`, stuck: page.goals.moreHelp };
	return [
		...(isObstacle(finding) ? obstacleTexts(play, lesson, finding) : []),
		finding?.kind === 'test' ? noteText(play, lesson) : htmlToText(findingHtml(finding, context, page.goals)),
		finding?.kind === 'hint' ? offers.hint : '',
		htmlToText(observationHtml(falsePart, observations)),
		offer ? offers[offer] : ''
	]
		.filter((text) => text !== '')
		.join(' ');
}
