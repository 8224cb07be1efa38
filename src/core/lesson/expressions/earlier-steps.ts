// `requests`, `commands`, `classic.placed` and `classic.refused` only cover the current step. If an expression also reads
// such a list from `before`, the list covers the whole lesson, so that the two can be compared.
import type { ClusterView } from '../../view/cluster.ts';
import type { Evidence } from '../snapshot/evidence.ts';
import { takeSnapshot, type Snapshot } from '../snapshot/snapshot.ts';
import { parseExpression } from './parse-expression.ts';
import { ANY } from './reads.ts';

/** Takes the snapshot at the start of a step, which expressions read as `before`. */
export function snapshotAtStart(view: ClusterView, evidence: Evidence): Snapshot {
	const own = takeSnapshot(view, evidence);
	const { requests, commands, classic } = takeSnapshot(view);
	return { ...own, requests, commands, classic: { ...own.classic, placed: classic.placed, refused: classic.refused } };
}

/** Returns the paths that an expression reads below `before.requests`, `before.commands` and `before.classic`. */
const earlierListsIn = (expression: string): string[][] =>
	(parseExpression(expression).reads?.fields ?? []).flatMap(([variable, ...path]) =>
		variable === 'before' && ['requests', 'commands', 'classic'].includes(path[0]!) ? [path] : []
	);

export const looksBack = (expression: string): boolean => earlierListsIn(expression).length > 0;

/**
 * Returns the snapshot's lists as an expression sees them. Each list that the expression reads from `before` also
 * includes the entries from earlier steps.
 */
export function withEarlierSteps(expression: string, now: Snapshot, before: Snapshot): Partial<Snapshot> {
	const seen = { requests: now.requests, commands: now.commands, classic: now.classic };
	for (const [name, inner = ANY] of earlierListsIn(expression)) {
		if (name === 'requests') seen.requests = [...before.requests, ...now.requests];
		if (name === 'commands') seen.commands = [...before.commands, ...now.commands];
		if (name !== 'classic') continue;
		if (inner === 'placed' || inner === ANY)
			seen.classic = { ...seen.classic, placed: [...before.classic.placed, ...now.classic.placed] };
		if (inner === 'refused' || inner === ANY)
			seen.classic = { ...seen.classic, refused: [...before.classic.refused, ...now.classic.refused] };
	}
	return seen;
}
