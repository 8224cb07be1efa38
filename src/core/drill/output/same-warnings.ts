import type { DrillFinding } from '../report.ts';

export type Group = [first: DrillFinding, ...others: DrillFinding[]];

export const grouped = (findings: readonly DrillFinding[], keyOf: (found: DrillFinding) => unknown): Group[] =>
	[...Map.groupBy(findings, keyOf).values()] as Group[];

/**
 * Returns a key for grouping warnings that differ only in service, node and numbers. The report explains each group
 * once.
 */
export function warningKey(found: DrillFinding): unknown {
	const { level, kind, cause, name, service } = found;
	if (level === 'error' || service === '') return found;
	if (kind === 'bad-release-stays') return kind;
	const isGeneral = [
		'single-point-of-failure',
		'update-drops-requests',
		'needs-manager',
		'stays-stopped',
		'ignored-key'
	].includes(kind);
	return isGeneral || cause === 'localImage' || cause === 'notPushed' ? `${cause} ${name}` : found;
}
