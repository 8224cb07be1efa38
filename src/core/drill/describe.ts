import type { DrillWords } from '../../languages/en/drill.ts';
import { hasErrors, type Finding, type Run } from './report.ts';

/** A finding's sentences. Its advice always comes with the conditions under which it's safe. */
export function sentencesOf(found: Finding, words: DrillWords): [headline: string, happened: string, advice: string] {
	const [headline, happened, advice] = words.findings[found.cause](found);
	const conditions = (found.conditions ?? []).map((condition) => words.conditions[condition]);
	return [headline, happened, words.sentences([advice, ...conditions])];
}

/** What happened and what to do about it. Names and keys are in backticks. */
export function messageOf(found: Finding, words: DrillWords): string {
	return words.sentences(sentencesOf(found, words));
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
