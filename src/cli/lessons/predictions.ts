import { predictionsOf, type Prediction } from '../../core/lesson/lesson-types.ts';
import { expectedResult } from '../../core/lesson/questions/judge.ts';
import { hasRevealCondition, type PredictionResult } from '../../core/lesson/questions/prediction-result.ts';
import { htmlToText, formatProblem } from './lint.ts';
import type { LessonPlay } from './play.ts';
import type { LessonReport } from './report.ts';

/** Reports questions of the current step that are answered before the learner has done anything. */
export function checkUnanswered({ lesson, runner }: LessonPlay, report: LessonReport): void {
	const { verdicts } = runner.state.steps[runner.state.current]!;
	predictionsOf(runner.step).forEach((prediction, i) => {
		report.tally['CI-13']++;
		if (verdicts[i])
			report.problems.push(
				formatProblem(
					lesson,
					runner.step.line,
					`"${htmlToText(prediction.ask)}" is already answered when the step begins.`
				)
			);
	});
}

/** With `point`, the marked choices must be exactly those that count, unless none is marked. */
function isExpected(prediction: Prediction, { came, reasons }: PredictionResult): boolean {
	const marked = expectedResult(prediction).came;
	if (!prediction.point) return came.includes(marked[0]!);
	if (came.length === 0 || marked.length === 0) return came.length > 0;
	// A real swarm doesn't report ties.
	return came.every((choice) => marked.includes(choice)) && (!reasons || came.length === marked.length);
}

/** Checks that the solution of the current step gives each question the answer that the lesson marks as right. */
export function checkPredictions({ lesson, runner, world }: LessonPlay, report: LessonReport): void {
	const { verdicts } = runner.state.steps[runner.state.current]!;
	const predictions = predictionsOf(runner.step);
	const waitMs = Math.max(0, ...predictions.map(({ afterMs }) => afterMs));
	if (waitMs > 0) world.sim.runUntil(world.sim.now + waitMs);
	for (const [i, prediction] of predictions.entries()) {
		if (!hasRevealCondition(prediction)) continue;
		report.tally['CI-13'] += prediction.choices.length;
		if (verdicts[i] && isExpected(prediction, verdicts[i])) continue;
		const came = verdicts[i]?.came.map((choice) => `"${htmlToText(prediction.choices[choice]!.html)}"`).join(', ');
		const { seed } = world.recording();
		report.problems.push(
			formatProblem(
				lesson,
				runner.step.line,
				`with seed ${seed}, the solution doesn't lead to the right answer of "${htmlToText(prediction.ask)}", but to ${came || (verdicts[i] ? 'none of them' : 'no answer')}.`
			)
		);
	}
}
