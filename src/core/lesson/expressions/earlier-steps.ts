// Keeps expressions written for Swarmlab 0.1.0 working. In that version, `requests`, `commands`, `classic.placed` and
// `classic.refused` covered the whole lesson, and goals compared them with `before`. Now they only cover the current
// step. If an expression reads such a list from `before`, it gets the old behaviour.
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

/** Returns true if the expression reads `requests`, `commands` or `classic` from `before`, as lessons for 0.1.0 do. */
export const looksBack = (expression: string): boolean =>
	[...expression.matchAll(FIELD_OF_BEFORE)].some(([, name]) => ['requests', 'commands', 'classic'].includes(name!));

/**
 * Returns the snapshot's lists for a 0.1.0-style expression. Each list that the expression reads from `before` also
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
