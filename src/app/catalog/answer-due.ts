import { predictionsOf, type Step } from '../../core/lesson/lesson-types.ts';
import type { StepState } from '../../core/lesson/run/runner.ts';
import { answerKey } from '../../classroom/progress/progress.ts';

/** Maximum wait, in virtual ms, for a running command that may reveal the answer. Some commands never end. */
const COMMAND_MS = 10_000;

/**
 * Returns the virtual time at which the step's pending predictions will be revealed, or 0 if none are pending. This can
 * be shortly after the goals are reached.
 * @param answers the learner's answers, by `answerKey`
 * @param isRunning true if one of the learner's commands is still running
 */
export function answerDueAt(
	step: Step,
	{ checks, verdicts }: Pick<StepState, 'checks' | 'verdicts'>,
	answers: Readonly<Record<string, unknown>>,
	isRunning = false
): number {
	const reachedAt = Math.max(...checks.map(({ at }) => at ?? Infinity));
	const waits = predictionsOf(step).map((prediction, i) => {
		if (answers[answerKey(step, prediction)] === undefined || verdicts[i]) return 0;
		return prediction.afterMs || (isRunning && typeof prediction.reveal === 'string' ? COMMAND_MS : 0);
	});
	return Math.max(0, ...waits.map((ms) => (ms > 0 ? reachedAt + ms : 0)));
}
