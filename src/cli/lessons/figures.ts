// Tests a lesson's interactive figures, for `swarmlab lesson test`.
import { ExpressionLimitError } from '../../core/lesson/expressions/limits.ts';
import type { FigureRun } from '../../core/lesson/figure/figure-run.ts';
import { figuresOf, type Figure, type Setting } from '../../core/lesson/figure/figure.ts';
import { isTrue, outcomeOf, valueOf } from '../../core/lesson/figure/outcome.ts';
import '../../common/eager-world.ts';
import { playFigure } from '../../core/lesson/figure/play-now.ts';
import { mistakesOf, resultMistakes } from '../../core/lesson/figure/run-mistakes.ts';
import { valueControls, allSettings } from '../../core/lesson/figure/settings.ts';
import type { Lesson } from '../../core/lesson/lesson-types.ts';
import { playNow } from '../../core/lesson/run/player.ts';
import { falsePartsOf, indented, taskErrors } from './explain.ts';
import { formatProblem } from './lint.ts';
import type { LessonReport } from './report.ts';

/**
 * Runs each figure with every setting, and presses its buttons in every order.
 * @param translations the lesson in other languages, checked against the same runs
 * @param only the IDs of the figures to test; by default, all
 */
export function testFigures(
	lesson: Lesson,
	report: LessonReport,
	translations: readonly Lesson[] = [],
	only?: readonly string[]
): void {
	for (const figure of figuresOf(lesson)) {
		if (!only || only.includes(figure.id)) new FigureTest(figure, lesson, translations, report).run();
	}
}

const permutations = (names: readonly string[]): string[][] =>
	names.length === 0
		? [[]]
		: names.flatMap((name) => permutations(names.filter((one) => one !== name)).map((rest) => [name, ...rest]));

class FigureTest {
	/** Maps each run's name to whether it reached the goal. */
	private readonly runs = new Map<string, boolean | undefined>();
	private readonly applied = new Set<Figure['claims'][number]>();
	/**
	 * Lines that already have a reported problem. Each is reported once, because other settings tend to fail the same
	 * way.
	 */
	private readonly reportedLines = new Set<string>();

	constructor(
		private readonly figure: Figure,
		private readonly lesson: Lesson,
		private readonly translations: readonly Lesson[],
		private readonly report: LessonReport
	) {}

	run(): void {
		const { figure } = this;
		const buttons = figure.controls.flatMap(({ kind, name }) => (kind === 'button' ? [name] : []));
		try {
			for (const setting of allSettings(figure)) for (const order of permutations(buttons)) this.play(setting, order);
		} catch (error) {
			if (!(error instanceof ExpressionLimitError)) throw error;
			return this.addProblem(figure.line, error.message);
		}
		for (const claim of figure.claims)
			if (!this.applied.has(claim))
				this.addProblem(
					claim.line,
					`this claim is never checked, because \`${claim.when!}\` is false for every setting.`
				);
		const reached = [...this.runs.values()];
		if (figure.goal && !reached.includes(true)) this.addProblem(figure.line, 'no setting reaches its goal.');
		else if (figure.goal && !reached.includes(false))
			this.addProblem(figure.line, "every setting reaches its goal, so there's nothing to find out.");
	}

	private play(setting: Setting, buttons: readonly string[]): void {
		const run = playFigure(this.figure, setting);
		const names = valueControls(this.figure).map(({ name, positions }) => `${name}=${positions[setting[name]!]!.name}`);
		let name = names.join(' ') || 'as it begins';
		this.check(run, name);
		for (const button of buttons) {
			playNow(run.press(button));
			this.check(run, (name += `, then ${button}`));
		}
	}

	private check(run: FigureRun, name: string): void {
		if (this.runs.has(name)) return;
		const { figure, report } = this;
		const facts = run.facts();
		const { result, isReached } = outcomeOf(figure, facts);
		this.runs.set(name, isReached);
		report.tally['CI-14']++;
		report.results.push({ figure: figure.id, setting: name, seconds: facts.seconds, result, isReached });
		const why = (that: string): string[] => [
			...falsePartsOf(that, (part) => valueOf(part, figure, facts)),
			...taskErrors(facts)
		];
		for (const claim of figure.claims) if (isTrue(claim.when, figure, facts)) this.applied.add(claim);
		for (const { line, problem, that } of mistakesOf(run, facts))
			this.addProblem(line, [`${name}: ${problem}`, ...indented(that ? why(that) : [])].join('\n'));
		for (const translation of this.translations) {
			const translated = figuresOf(translation).find(({ id }) => id === figure.id)!;
			for (const { line, problem } of resultMistakes(translated, facts))
				this.addProblem(line, `${name}: ${problem}`, translation);
		}
	}

	private addProblem(line: number, problem: string, lesson = this.lesson): void {
		const place = formatProblem(lesson, line, `figure \`${this.figure.id}\`: `);
		if (!this.reportedLines.has(place)) this.report.problems.push(place + problem);
		this.reportedLines.add(place);
	}
}
