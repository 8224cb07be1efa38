import { groupBy } from '../view/group-by.ts';
import type { Finding } from './report.ts';

export type Group = [first: Finding, ...others: Finding[]];

export const grouped = (findings: readonly Finding[], keyOf: (found: Finding) => unknown): Group[] =>
	[...groupBy(findings, keyOf).values()] as Group[];

/** Warnings with the same key only differ in their services, nodes and figures, so a report says them once. */
export function warningKey(found: Finding): unknown {
	const { level, kind, cause, name, service } = found;
	if (level === 'error' || service === '') return found;
	if (kind === 'bad-release-stays') return kind;
	const isGeneral = ['single-point-of-failure', 'update-drops-requests', 'needs-manager', 'ignored-key'].includes(kind);
	return isGeneral || cause === 'localImage' ? `${cause} ${name}` : found;
}
