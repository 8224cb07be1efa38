import type { DrillFinding, Kind } from '../report.ts';

/** Ranks the kinds: what blocks the deployment, loses data, keeps visitors out, and only hurts in an update or outage. */
const RANKS: Readonly<Record<Kind, number>> = {
	'invalid-file': 0,
	'invalid-hint': 1,
	'missing-on-swarm': 2,
	'never-starts': 3,
	'unread-env-file': 4,
	'changed-value': 5,
	'data-split': 6,
	'data-left-behind': 7,
	'needs-manager': 8,
	'no-answer': 9,
	'missing-path': 10,
	'open-database': 11,
	'update-stuck': 12,
	'update-drops-requests': 13,
	'bad-release-stays': 14,
	'stays-stopped': 15,
	'single-point-of-failure': 16,
	'ignored-key': 17
};

/** Sorts findings in the order in which to fix them, errors first. JSON and SARIF keep the order of `findingsOf`. */
export const byUrgency = (findings: readonly DrillFinding[]): DrillFinding[] =>
	[...findings].sort((a, b) => a.level.localeCompare(b.level) || RANKS[a.kind] - RANKS[b.kind] || a.line - b.line);

/** Returns true for a warning about an update or outage. The terminal leaves out its advice while there are errors. */
export const canWait = ({ level, kind }: DrillFinding): boolean =>
	level === 'warning' && RANKS[kind] >= RANKS['update-drops-requests'];
