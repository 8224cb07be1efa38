import { holds, snapshotFor } from '../../core/lesson/expressions/evaluate.ts';
import { variantOf } from '../../core/lesson/incident/variant.ts';
import { lessonRecording } from '../../core/lesson/run/lesson-recording.ts';
import { unknownWord } from '../../core/lesson/lesson-error.ts';
import { checksOf, commandsOf, type Lesson, type Step } from '../../core/lesson/lesson-types.ts';
import type { ActionResult } from '../../core/lesson/run/player.ts';
import { failedCommands, failedRequest, falseParts, indented, taskErrors } from './explain.ts';
import { testFigures } from './figures.ts';
import { failedDirectives, shownLines, unusedChanges } from './files.ts';
import { lintIncident, testVariant } from './incident.ts';
import { compareLanguages } from './languages.ts';
import { fleetingGoals } from './fleeting-goals.ts';
import { lintLesson, htmlToText, formatProblem } from './lint.ts';
import { needlessCommands, type MutationFilter } from './mutate.ts';
import { regexOf } from '../../core/formats/regex/regex.ts';
import { LessonPlay } from './play.ts';
import { newReport, type LessonReport } from './report.ts';
import { checkPredictions, checkUnanswered } from './predictions.ts';
import { warningsOf } from './warnings.ts';
import { testWrong } from './wrong.ts';

export interface LessonTestOptions {
	/** How many seeds to run the solutions with. */
	seeds: number;
	/** The lesson in other languages. They have the same commands and goals, so one run checks them all. */
	translations?: readonly Lesson[];
	/** Selects the commands to omit, one at a time, to test whether the solution needs them. */
	mutate?: MutationFilter;
	/** True to skip wrong attempts and alternative solutions, which take most of the time. */
	isQuick?: boolean;
	/** True to report the page's message after each wrong attempt. */
	listsMessages?: boolean;
	/** If set, only the figures with these IDs are tested. */
	figures?: readonly string[];
	/** Creates the `LessonPlay` for the main run, so that the caller can observe it. */
	begin?: (lesson: Lesson) => LessonPlay;
}

/** Runs all checks on one lesson. See docs/lessons/testing.md. */
export function testLesson(lesson: Lesson, options: LessonTestOptions): LessonReport {
	const report = newReport(lesson);
	addLintResults(lesson, report);
	testFigures(lesson, report, options.translations, options.figures);
	const hasOnlyFigures =
		report.results.length > 0 &&
		!lesson.incident &&
		lesson.steps.every(({ solutions, wrongs }) => solutions.length + wrongs.length === 0);
	if (lesson.isEssay || hasOnlyFigures || options.figures) return report;
	if (lesson.incident) return testIncident(lesson, report, options);
	const isSolved = playThrough(lesson, report, options);
	// Skip the other seeds if the solution already failed.
	if (isSolved && !lesson.seedFixed) {
		for (let seed = 1; seed <= options.seeds; seed++) {
			// The lesson's own seed was already tested above.
			if (seed === lesson.seed) report.seeds++;
			else playSeed(lesson, seed, report);
		}
	}
	if (isSolved && lesson.steps.some(({ isSideTrip }) => isSideTrip)) playWithoutSideTrips(lesson, report);
	if (isSolved && !options.isQuick) report.warnings.push(...fleetingGoals(lesson));
	report.tally['CI-6']++;
	if (report.commands === 0)
		report.problems.push(formatProblem(lesson, 1, "the lesson has no commands, so there's nothing to test."));
	if (report.checks === 0)
		report.problems.push(formatProblem(lesson, 1, "the lesson has no `check`, so there's no goal to test."));
	return report;
}

/** Tests one variant of the incident per seed, with enough seeds to cover every cause. */
function testIncident(lesson: Lesson, report: LessonReport, options: LessonTestOptions): LessonReport {
	const { causes } = lesson.incident!;
	report.checks = checksOf(lesson.steps[0]!).length;
	report.alternatives = causes.flatMap(({ step }) => step.solutions.slice(1)).length;
	report.wrongs = causes.flatMap(({ step }) => step.wrongs).length;
	const before = report.problems.length;
	for (let seed = 1; seed <= Math.max(options.seeds, causes.length); seed++) {
		// Once every cause is covered, stop at the first problem.
		if (seed > causes.length && report.problems.length > before) break;
		testVariant(lesson, seed, report, options);
	}
	return report;
}

/**
 * Tests all languages of a lesson. If they differ only in prose, only the first is run and the others are linted.
 * @returns one report per language, in the given order
 */
export function testLanguages(lessons: readonly Lesson[], options: LessonTestOptions): LessonReport[] {
	const [first, ...others] = lessons;
	if (!first) return [];
	const problems = others.flatMap((other) => compareLanguages(first, other));
	if (problems.length > 0) {
		const reports = lessons.map((one) => testLesson(one, options));
		reports.at(-1)!.problems.push(...problems);
		return reports;
	}
	const played = testLesson(first, { ...options, translations: others });
	return [
		played,
		...others.map((other): LessonReport => {
			const report: LessonReport = { ...newReport(other), ...countsOf(played) };
			report.tally['CI-10'] += other.steps.length;
			addLintResults(other, report);
			return report;
		})
	];
}

/** Lints each language of a lesson and compares them, without running anything. */
export function lintLanguages(lessons: readonly Lesson[]): LessonReport[] {
	return lessons.map((lesson, i) => {
		const report = newReport(lesson);
		addLintResults(lesson, report);
		if (i > 0) {
			report.tally['CI-10'] += lesson.steps.length;
			report.problems.push(...compareLanguages(lessons[0]!, lesson));
		}
		return report;
	});
}

function countsOf({
	commands,
	checks,
	alternatives,
	wrongs,
	expects,
	seeds,
	mutations
}: LessonReport): Partial<LessonReport> {
	return { commands, checks, alternatives, wrongs, expects, seeds, mutations };
}

/** Adds the lint results and step statistics to the report. */
function addLintResults(lesson: Lesson, report: LessonReport): void {
	const { steps, problems } = lintLesson(lesson, report.tally);
	report.figures = steps;
	report.words = steps.reduce((sum, { words }) => sum + words, 0);
	report.problems.push(...problems, ...unusedChanges(lesson), ...lintIncident(lesson));
	report.warnings.push(...warningsOf(lesson));
}

/**
 * Runs the lesson with its own seed. Goals must fail at the start of a step and pass after each solution, and wrong
 * attempts must show the expected message.
 * @returns true if the solutions reached all goals
 */
function playThrough(
	lesson: Lesson,
	report: LessonReport,
	{ translations = [], mutate, isQuick, listsMessages, begin }: LessonTestOptions
): boolean {
	const play = begin?.(lesson) ?? new LessonPlay(lesson);
	lesson.steps.forEach((step, index) => {
		play.enter(index);
		report.checks += checksOf(step).length;
		openAtEntry(play, index, report);
		const entry = play.world.recording();
		const hash = play.world.sim.trace.hash();
		const jump = (): LessonPlay => {
			const copy = new LessonPlay(lesson, entry);
			report.tally['CI-9']++;
			if (copy.world.sim.trace.hash() !== hash)
				report.problems.push(
					formatProblem(
						lesson,
						step.line,
						`jumping to step \`${step.id}\` doesn't give the same state as playing up to it.`
					)
				);
			return copy;
		};
		const alternatives = step.solutions.slice(1);
		report.wrongs += step.wrongs.length;
		report.alternatives += alternatives.length;
		for (const nth of isQuick ? [] : step.wrongs.keys()) testWrong(jump(), nth, translations, report, listsMessages);
		for (const alternative of isQuick ? [] : alternatives) {
			report.tally['CI-3']++;
			const copy = jump();
			const played = copy.attempt(alternative);
			report.commands += played.length;
			report.problems.push(...failedDirectives(lesson, alternative, played));
			if (!copy.untilDone('here'))
				report.problems.push(
					formatProblem(
						lesson,
						alternative.line,
						`this alternative solution leaves a goal open: ${describeOpenGoals(copy, step, played)}`
					)
				);
		}
		// Test jumping to the last step, unless a wrong or alternative attempt has already done so.
		if (index === lesson.steps.length - 1 && step.wrongs.length + step.solutions.length <= 1) jump();
		const missing = shownLines(play, step);
		const played = step.solutions[0] && solve(play, index, report);
		report.problems.push(...missing());
		if (!played) return;
		report.warnings.push(...unknownSubjects(play, step));
		expectations(step, played, lesson, report);
		if (mutate) needlessCommands({ lesson, step, entry, played }, mutate, report);
	});
	return play.runner.state.steps.every(({ done }) => done);
}

/** Warns about the services in a heading's `subject` that have never existed. */
function unknownSubjects({ lesson, world }: LessonPlay, { subject, isSubjectNamed, line }: Step): string[] {
	const created = world.sim.trace.retained.flatMap((one) => (one.type === 'service.change' ? one.service.name : []));
	return (isSubjectNamed ? subject!.services : [])
		.filter((name) => !created.includes(name))
		.map((name) =>
			formatProblem(
				lesson,
				line,
				unknownWord(`\`subject\` names \`${name}\`, but there's no such service or machine`, name, [
					...new Set(created)
				])
			)
		);
}

/** Runs the solution of the current step. */
function solve(play: LessonPlay, index: number, report: LessonReport): ActionResult[] {
	const { lesson } = play;
	const step = lesson.steps[index]!;
	const played = play.attempt(step.solutions[0]!);
	report.commands += played.length;
	report.problems.push(...failedDirectives(lesson, step.solutions[0]!, played));
	report.tally['CI-2'] += checksOf(step).length;
	report.tally['CI-7']++;
	if (!play.untilDone())
		report.problems.push(
			formatProblem(
				lesson,
				step.solutions[0]!.line,
				`the solution leaves a goal open${seedOf(play)}: ${describeOpenGoals(play, step, played)}`
			)
		);
	else {
		checkPredictions(play, report);
		for (const { name } of play.falseInvariants) {
			const problem = `the solution ends with \`${name}\` false${seedOf(play)}. If that's intended, add breaks="${name}" to the heading.`;
			report.problems.push(formatProblem(lesson, step.solutions[0]!.line, problem));
		}
	}
	return played;
}

/** Reports goals that are already reached when their step begins, and questions that are already answered. */
function openAtEntry(play: LessonPlay, index: number, report: LessonReport): void {
	checkUnanswered(play, report);
	const { lesson, runner } = play;
	const state = runner.state.steps[index]!;
	checksOf(lesson.steps[index]!).forEach((check, i) => {
		report.tally['CI-1']++;
		if (state.checks[i]!.passed)
			report.problems.push(
				formatProblem(lesson, check.line, `this goal is already reached when the step begins${seedOf(play)}.`)
			);
	});
}

const seedOf = ({ lesson, world }: LessonPlay): string => {
	const { seed } = world.recording();
	return seed === lesson.seed ? '' : ` with seed ${seed}`;
};

function expectations(step: Step, played: readonly ActionResult[], lesson: Lesson, report: LessonReport): void {
	const shown = commandsOf(step);
	for (const expect of step.expects) {
		report.expects++;
		const command = shown[expect.command]!;
		const run = played.find(
			({ action }) => action.type === 'command' && action.text === command.text && action.node === command.node
		);
		if (!run) {
			report.problems.push(
				formatProblem(
					lesson,
					expect.line,
					`this \`expect\` describes \`${command.text}\`, but the solution doesn't run that command.`
				)
			);
			continue;
		}
		const output = run.result.stdout + run.result.stderr;
		if (!matches(output.trim(), expect.pattern)) {
			report.problems.push(
				formatProblem(
					lesson,
					expect.line,
					`the output of \`${command.text}\` doesn't match this \`expect\`: ${JSON.stringify(output.slice(0, 600))}`
				)
			);
		}
	}
}

/** Runs the solutions as a learner does who passes over the side trips. */
function playWithoutSideTrips(lesson: Lesson, report: LessonReport): void {
	const play = new LessonPlay(lesson);
	const own = newReport(lesson);
	for (const [index, step] of lesson.steps.entries()) {
		if (step.isSideTrip || own.problems.length > 0) continue;
		play.enter(index);
		openAtEntry(play, index, own);
		if (step.solutions.length > 0) solve(play, index, own);
	}
	report.problems.push(
		...own.problems.map((problem) => `${problem}\n  This happens if the side trips are passed over.`)
	);
}

/** Runs all solutions with another seed. */
export function playSeed(written: Lesson, seed: number, report: LessonReport): void {
	const lesson = written.project ? variantOf(written, seed) : written;
	report.seeds++;
	report.tally['CI-8']++;
	const play = new LessonPlay(lesson, lessonRecording(lesson, seed));
	const before = report.problems.length;
	for (const [index, step] of lesson.steps.entries()) {
		play.enter(index);
		openAtEntry(play, index, report);
		if (step.solutions.length > 0) solve(play, index, report);
		// Stop here, because later steps depend on this one.
		if (report.problems.length > before) return;
	}
}

/** Lists the goals that weren't reached, followed by the reasons. */
function describeOpenGoals(
	{ runner, goals: checks, failure, falseInvariants }: LessonPlay,
	step: Step,
	played: readonly ActionResult[]
): string {
	const { now: seen, before } = failure ?? runner.snapshots();
	const now = { ...seen, ...(failure?.test && { test: failure.test }) };
	const left = checksOf(step).flatMap((check, i) =>
		checks[i]!.passed || (check.test && i !== failure?.goal) ? [] : [{ ...check, say: htmlToText(checks[i]!.say) }]
	);
	const broken = falseInvariants.map((one) => {
		const silentSite = holds(one.that, now, before) ? one.site : undefined;
		return { ...one, silentSite, that: silentSite ? `site: ${silentSite}` : one.that, say: htmlToText(one.broken) };
	});
	return [
		[...left, ...broken].map(({ line, that, say }) => `line ${line} \`${that}\`${say && ` (${say})`}`).join('; '),
		...indented([
			...left.flatMap((check) => falseParts(check.that, snapshotFor(check, now, before), before)),
			...broken.flatMap(({ that, silentSite }) =>
				silentSite ? failedRequest(silentSite, now) : falseParts(that, now, before)
			),
			...failedCommands([...played, ...(failure?.played ?? [])]),
			...taskErrors(now)
		])
	].join('\n');
}

/** `*` matches anything, including line breaks; `?` matches one character. */
function matches(output: string, pattern: string): boolean {
	const source = pattern
		.split('')
		.map((c) => (c === '*' ? '[^]*' : c === '?' ? '[^]' : c.replace(/[\\^$.|+()[\]{}]/g, '\\$&')))
		.join('');
	return regexOf(`^${source}$`).test(output);
}
