// Decides whether a run may pass without some of its tests, and tells the reader what's missing.
import { isUnsupported, NEEDS, type Need } from './needs.ts';

/** Tests that didn't run, and the reason. */
export interface Gap {
	tests: string;
	need: Need;
}

/** The kinds of need that a run may pass without. Of the references, the tests can't download those that are 'unavailable'. */
export type Tolerance = 'all' | 'references' | 'unavailable' | 'none';

export function isAcceptable({ need }: Gap, tolerance: Tolerance, platform = process.platform): boolean {
	if (tolerance === 'all' || isUnsupported(need, platform)) return true;
	if (tolerance === 'unavailable') return need === 'shared' || need === 'docker-28';
	return tolerance === 'references' && 'isReference' in NEEDS[need];
}

export function describeGaps(gaps: readonly Gap[]): string {
	return gaps
		.map(({ tests, need }) => `Not run: ${tests}.\n  That needs ${NEEDS[need].what}. ${NEEDS[need].remedy}\n`)
		.join('');
}
