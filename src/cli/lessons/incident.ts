// Checks incident lessons, for `swarmlab lesson lint` and `test`.
import { pageLanguageOf } from '../../core/locale/languages.ts';
import { whyFixFailed } from '../../common/fix-failure.ts';
import { reportHtml } from '../../common/test-report.ts';
import { holds } from '../../core/lesson/expressions/evaluate.ts';
import { eventsOf } from '../../core/lesson/incident/events.ts';
import { mistakeOf } from '../../core/lesson/incident/mistake.ts';
import { historyOf } from '../../core/lesson/incident/automatic-actions.ts';
import type { FixReport } from '../../core/lesson/incident/test-fix.ts';
import { variantOf } from '../../core/lesson/incident/variant.ts';
import { checksOf, formatAction, type Attempt, type Lesson } from '../../core/lesson/lesson-types.ts';
import type { ActionResult } from '../../core/lesson/run/player.ts';
import type { Recording } from '../../core/world/recording.ts';
import { textsIn } from '../../languages/all.ts';
import { failedCommands, falseParts, indented } from './explain.ts';
import { failedDirectives } from './files.ts';
import { htmlToText, formatProblem } from './lint.ts';
import { LessonPlay } from './play.ts';
import type { LessonReport } from './report.ts';

/** The incident's symptom must appear within this much virtual time. */
const SYMPTOM_MS = 30_000;
/**
 * Matches commands that change shell state. That state would leak into later scripted commands, but not into the
 * learner's terminal.
 */
const CHANGES_SHELL_STATE = /^(cd|export|source|\.|set) /;

export function lintIncident(lesson: Lesson): string[] {
	const causes = lesson.incident?.causes ?? [];
	const problems = causes.flatMap(({ step, spoilers, mistake }, seed) => {
		const variant = variantOf(lesson, seed);
		const report = variant.steps[0]!;
		const shown = [
			...[lesson.id, lesson.title, lesson.summary, lesson.intro, report.id, report.title],
			...lesson.steps[0]!.blocks.map((block) => (block.type === 'html' ? block.html : '')),
			...checksOf(lesson.steps[0]!).map(({ goal }) => goal)
		].map((text) => htmlToText(text).toLowerCase());
		const offstage = [...historyOf(variant).flat(), ...checksOf(report).flatMap(({ test = [] }) => test)];
		return [
			...spoilers
				.filter((word) => shown.some((text) => text.includes(word.toLowerCase())))
				.map((word) => `the incident's ID, title, summary, report or goals give it away with \`${word}\`.`),
			...(mistake && !mistakeOf(variant) ? ["its `mistake` isn't in an earlier `history` or in a file."] : []),
			...(variant.incident!.causes[0]!.events ?? [])
				.filter((quote) => eventsOf(variant, [quote]).length === 0)
				.map((quote) => `\`events\` quotes \`${quote}\`, but no command or fault in a \`history\` contains that.`),
			...(step.solutions.length < 2 ? ['it needs a `solution alt`, to show that other fixes count.'] : []),
			...(step.wrongs.length === 0 ? ['it needs a `wrong` fence with a tempting fix.'] : []),
			...(report.blocks.filter(({ type }) => type === 'hint').length < 2
				? ['it needs at least two hints, from where to look to the fix.']
				: []),
			...offstage
				.filter((action) => action.type === 'command' && CHANGES_SHELL_STATE.test(action.text))
				.map((action) => `\`${formatAction(action)}\` would affect later commands. Put the line in parentheses.`)
		].map((problem) => formatProblem(lesson, step.line, `cause \`${step.id}\`: ${problem}`));
	});
	return [...new Set(problems)];
}

/**
 * Tests one variant of an incident: the symptom appears, doing nothing fails, each solution passes, and each wrong fix
 * fails with the expected message.
 * @param translations the incident in other languages
 * @param isQuick true to test only the symptom and the first solution
 */
export function testVariant(
	written: Lesson,
	seed: number,
	report: LessonReport,
	{ translations = [], isQuick = false }: { translations?: readonly Lesson[]; isQuick?: boolean }
): void {
	const lesson = variantOf(written, seed);
	const step = lesson.steps[0]!;
	const cause = lesson.incident!.causes[0]!.step;
	const addProblem = (line: number, problem: string): void =>
		void report.problems.push(formatProblem(lesson, line, `variant ${seed} (${cause.id}): ${problem}`));
	report.seeds++;
	report.tally['CI-8']++;

	const arrived = new LessonPlay(lesson);
	for (const { action, result } of arrived.begin())
		if (result.code !== 0)
			return addProblem(
				cause.line,
				`\`${formatAction(action)}\` fails in the history: ${lastLines(result.stdout + result.stderr)}`
			);
	const hasSymptom = (): boolean => {
		const { now, before } = arrived.runner.snapshots();
		return holds(lesson.incident!.symptom, now, before);
	};
	if (!arrived.until(hasSymptom, SYMPTOM_MS)) return addProblem(cause.line, "the `symptom` isn't there.");
	for (const { kind, name } of arrived.runner.keepTracker?.unknown ?? [])
		addProblem(step.line, `\`keep\` lists \`${kind}: ${name}\`, which is missing or empty when the learner arrives.`);
	const start = arrived.world.recording();
	for (const { kind, name } of arrived.emptyClues())
		addProblem(cause.line, `a clue for \`${kind}: ${name}\` shows nothing. Check its names, and its \`match\`.`);

	const tryOut = (attempt: Attempt, play = new LessonPlay(lesson, start)): [FixReport, ActionResult[], Recording] => {
		const played = play.attempt(attempt);
		report.commands += played.length;
		report.problems.push(...failedDirectives(lesson, attempt, played));
		const untested = play.world.recording();
		return [play.testFix(), played, untested];
	};
	for (const [nth, solution] of step.solutions.slice(0, isQuick ? 1 : undefined).entries()) {
		report.tally[nth === 0 ? 'CI-2' : 'CI-3']++;
		const play = nth === 0 ? arrived : new LessonPlay(lesson, start);
		const [result, played, untested] = tryOut(solution, play);
		if (result.isFixed) {
			const hasRemarks = !isQuick && (solution.remarks ?? lesson.incident!.remarks ?? play.runner.keepTracker);
			const problem = hasRemarks && remarksProblem(solution, new LessonPlay(lesson, untested));
			if (problem) addProblem(solution.line, problem);
			continue;
		}
		const { now, before } = play.runner.snapshots();
		const tested = { ...now, test: result.test };
		const parts = result.loss ? [] : indented(falseParts(checksOf(step)[result.passed]!.that, tested, before));
		addProblem(solution.line, [`this fix doesn't pass. ${whyNot(lesson, result, played)}`, ...parts].join('\n'));
	}
	if (isQuick) return;

	report.tally['CI-1']++;
	if (tryOut({ actions: [], line: 0 })[0].isFixed)
		addProblem(cause.line, 'the tests pass if the learner does nothing.');
	for (const [nth, { attempt }] of step.wrongs.entries()) {
		report.tally['CI-4'] += 1 + translations.length;
		const [result, played] = tryOut(attempt);
		if (result.isFixed) {
			addProblem(attempt.line, 'this `wrong` attempt passes, so the tests are too weak.');
			continue;
		}
		for (const one of [lesson, ...translations.map((translation) => variantOf(translation, seed))]) {
			const own = one.steps[0]!;
			const {
				says,
				attempt: { line }
			} = own.wrongs[nth]!;
			const text = failureMessage(one, result);
			report.messages.push({ language: one.language, line, text });
			if (text.includes(says)) continue;
			const problem = `this \`wrong\` attempt should show "${says}". ${whyNot(one, result, played)}`;
			report.problems.push(formatProblem(one, line, `variant ${seed} (${cause.id}): ${problem}`));
		}
	}
}

function remarksProblem({ remarks = [] }: Attempt, play: LessonPlay): string | undefined {
	const written = (ids: readonly string[]): string =>
		ids.length === 0
			? 'no remark'
			: `\`${ids
					.map((id) => `remark=${id}`)
					.sort()
					.join(' ')}\``;
	const found = written(play.findRisks().map(({ id }) => id));
	return found === written(remarks) ? undefined : `this fix gets ${found}, but its fence has ${written(remarks)}.`;
}

const failureMessage = ({ steps, language }: Lesson, report: FixReport): string =>
	htmlToText(
		reportHtml(
			report.report,
			whyFixFailed(report, steps[0]!, textsIn(pageLanguageOf(language)).incident),
			textsIn(pageLanguageOf(language))
		)
	);

function whyNot(lesson: Lesson, report: FixReport, played: readonly ActionResult[]): string {
	const { passed, test } = report;
	return [
		`The goal in line ${checksOf(lesson.steps[0]!)[passed]!.line} says: ${failureMessage(lesson, report)}`,
		`  test: ${JSON.stringify({ ...test, output: lastLines(test?.output ?? '') })}`,
		...indented(failedCommands(played))
	].join('\n');
}

const lastLines = (output: string): string => output.trim().slice(-400);
