// Words what a test tried. Results are plain text, with code in backticks.
import type { Outcome, TestTrial, TrialTexts } from '../core/lesson/report/trial.ts';
import { worded } from './test-report.ts';

export function deedText({ deeds, isInTurn }: TestTrial, t: TrialTexts): string {
	const text = t.sequence(deeds.map((deed) => worded(deed, t.deeds)));
	return isInTurn ? t.inTurn(text) : text;
}

export const outcomeText = (outcome: Outcome, t: TrialTexts): string => worded(outcome, t.outcomes);

/** Returns what came of a trial, or '' if there's nothing to say. */
export function resultText({ outcomes, verdict }: TestTrial, t: TrialTexts): string {
	if (outcomes.length === 0) return '';
	const isAllowed = verdict === 'passed' && outcomes.some((one) => 'failed' in one && one.failed > 0);
	return t.join(outcomes.map((one) => outcomeText(one, t))) + (isAllowed ? t.allowed : '') + t.stop;
}
