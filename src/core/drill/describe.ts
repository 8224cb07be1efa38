import type { DrillWords } from '../../languages/en/drill.ts';
import { hasErrors, type Finding, type Run } from './report.ts';

/** What happened and what to do about it. Names and keys are in backticks. */
export function messageOf(found: Finding, words: DrillWords): string {
	return words.sentences(words.findings[found.cause](found));
}

/** What a run has to say besides its findings. */
export function outcomeOf({ outcome, visits, type }: Run, words: DrillWords): string {
	if (!outcome) return '';
	const hadVisitors = type !== 'deploy' && visits.served + visits.failed > 0;
	return words.sentences([words.outcomes[outcome.how](outcome), hadVisitors ? words.visits(visits) : '']);
}

/** Accepted findings don't count. */
export function markOf({ findings }: Pick<Run, 'findings'>): 'passed' | 'warning' | 'error' {
	const open = findings.filter(({ accepted }) => accepted === undefined);
	return hasErrors(open) ? 'error' : open.length > 0 ? 'warning' : 'passed';
}
