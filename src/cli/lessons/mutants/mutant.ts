import type { Action } from '../../../core/lesson/lesson-types.ts';
import type { Snapshot } from '../../../core/lesson/snapshot/snapshot.ts';

/** A copy of a solution with one deliberate mistake. */
export interface Mutant {
	kind: 'left out' | 'wrong machine' | 'wrong value' | 'other order' | 'broken again' | 'namesake';
	/** Describes the mistake for the lesson's author. */
	what: string;
	actions: Action[];
	/** Index of the destructive action, if any. Earlier actions are given time to take effect before it runs. */
	damage?: number;
}

/** A solution's actions, with snapshots from before and after it ran. */
export interface Solved {
	actions: readonly Action[];
	/** Indexes of the actions that changed state. */
	effective: readonly number[];
	before: Snapshot;
	after: Snapshot;
}

/**
 * Picks up to `max` evenly spaced items. Always includes the last item, because a solution's last action usually
 * matters most.
 */
export function sampleEvenly<T>(items: readonly T[], max: number): T[] {
	const count = Math.min(max, items.length);
	return Array.from({ length: count }, (_, i) => items[Math.ceil(((i + 1) * items.length) / count) - 1]!);
}
