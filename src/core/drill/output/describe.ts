import type { DrillReportTexts } from '../english/texts.ts';
import { hasErrors, type DrillFinding, type Run } from '../report.ts';

/**
 * Returns a finding's headline, description and advice. The advice includes the conditions under which it's safe to
 * follow.
 */
export function sentencesOf(
	found: DrillFinding,
	texts: DrillReportTexts
): [headline: string, happened: string, advice: string] {
	const [headline, happened, advice] = texts.findings[found.cause](found);
	const conditions = (found.conditions ?? []).map((condition) => texts.conditions[condition]);
	return [headline, happened, texts.sentences([advice, ...conditions])];
}

/** Formats a finding as a single message. Names and YAML keys are in backticks. */
export function messageOf(found: DrillFinding, texts: DrillReportTexts): string {
	return texts.sentences(sentencesOf(found, texts));
}

/** Describes a test run's outcome and how many requests failed. Returns '' if the run has no outcome. */
export function outcomeOf({ outcome, visits, type }: Run, texts: DrillReportTexts): string {
	if (!outcome) return '';
	const hadVisitors = type !== 'deploy' && visits.served + visits.failed > 0;
	return texts.sentences([texts.outcomes[outcome.how](outcome), hadVisitors ? texts.visits(visits) : '']);
}

/** Returns a test run's overall status, ignoring findings that the user has accepted. */
export function runStatusOf({ findings }: Pick<Run, 'findings'>): 'passed' | 'warning' | 'error' {
	const open = findings.filter(({ accepted }) => accepted === undefined);
	return hasErrors(open) ? 'error' : open.length > 0 ? 'warning' : 'passed';
}
