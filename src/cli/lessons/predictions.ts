import { predictionsOf } from '../../core/lesson/lesson-types.ts';
import { hasRevealCondition } from '../../core/lesson/questions/prediction-result.ts';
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

/** Checks that the solution of the current step gives each question the answer that the lesson marks as right. */
export function checkPredictions({ lesson, runner, world }: LessonPlay, report: LessonReport): void {
	const { verdicts } = runner.state.steps[runner.state.current]!;
	const predictions = predictionsOf(runner.step);
	const waitMs = Math.max(0, ...predictions.map(({ afterMs }) => afterMs));
	if (waitMs > 0) world.sim.runUntil(world.sim.now + waitMs);
	for (const [i, prediction] of predictions.entries()) {
		if (!hasRevealCondition(prediction)) continue;
		report.tally['CI-13'] += prediction.choices.length;
		const right = prediction.choices.findIndex((choice) => choice.right);
		if (verdicts[i]?.came.includes(right)) continue;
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
