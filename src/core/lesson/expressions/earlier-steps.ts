// `requests`, `commands`, `classic.placed` and `classic.refused` only cover the current step. If an expression also reads
// such a list from `before`, the list covers the whole lesson, so that the two can be compared.
import type { ClusterView } from '../../view/cluster.ts';
import type { Evidence } from '../snapshot/evidence.ts';
import { takeSnapshot, type Snapshot } from '../snapshot/snapshot.ts';

/** Takes the snapshot at the start of a step, which expressions read as `before`. */
export function snapshotAtStart(view: ClusterView, evidence: Evidence): Snapshot {
	const own = takeSnapshot(view, evidence);
	const { requests, commands, classic } = takeSnapshot(view);
	return { ...own, requests, commands, classic: { ...own.classic, placed: classic.placed, refused: classic.refused } };
}

/** Matches a field of `before`, such as `before.requests`, `before['requests']` or `before.classic.placed`. */
const FIELD_OF_BEFORE = /\bbefore\W{1,3}(\w+)(?:(?:['"]\])?(?:\.|\[['"])(\w+))?/g;

/** Returns true if the expression reads `requests`, `commands` or `classic` from `before`. */
export const looksBack = (expression: string): boolean =>
	[...expression.matchAll(FIELD_OF_BEFORE)].some(([, name]) => ['requests', 'commands', 'classic'].includes(name!));

/**
 * Returns the snapshot's lists as an expression sees them. Each list that the expression reads from `before` also
 * includes the entries from earlier steps.
 */
export function withEarlierSteps(expression: string, now: Snapshot, before: Snapshot): Partial<Snapshot> {
	const seen = { requests: now.requests, commands: now.commands, classic: now.classic };
	for (const [, name, inner] of expression.matchAll(FIELD_OF_BEFORE)) {
		if (name === 'requests') seen.requests = [...before.requests, ...now.requests];
		if (name === 'commands') seen.commands = [...before.commands, ...now.commands];
		if (name !== 'classic') continue;
		if (inner === 'placed' || inner === undefined)
			seen.classic = { ...seen.classic, placed: [...before.classic.placed, ...now.classic.placed] };
		if (inner === 'refused' || inner === undefined)
			seen.classic = { ...seen.classic, refused: [...before.classic.refused, ...now.classic.refused] };
	}
	return seen;
}
