import { predictionsOf, type Step } from '../../../core/lesson/lesson-types.ts';
import type { StepState } from '../../../core/lesson/run/runner.ts';
import { answerKey } from '../../../classroom/progress/progress.ts';

/** Virtual milliseconds for which the end of a command is waited for: it can tell the answer, but some commands never end. */
const COMMAND_MS = 10_000;

/**
 * When the page will say how a question turned out, in virtual time; 0 if nothing is open. Some answers can only be seen a
 * little after the goals have been reached, and until then the step isn't over.
 * @param answers by `answerKey`
 * @param isRunning whether one of the learner's commands is still running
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
