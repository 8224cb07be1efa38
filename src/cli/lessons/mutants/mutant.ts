import type { Action } from '../../../core/lesson/lesson-types.ts';
import type { Snapshot } from '../../../core/lesson/snapshot/snapshot.ts';

/** A solution with one mistake. */
export interface Mutant {
	kind: 'left out' | 'wrong machine' | 'wrong value' | 'other order' | 'broken again' | 'namesake';
	/** The mistake, for the author. */
	what: string;
	actions: Action[];
	/** The index of an action that destroys something. What comes before it gets the time to take effect. */
	damage?: number;
}

/** A solution, and what it has done. */
export interface Solved {
	actions: readonly Action[];
	/** The indexes of the actions that have changed something. */
	effective: readonly number[];
	before: Snapshot;
	after: Snapshot;
}

/** At most so many, evenly spread, and always the last one, because solutions end with what matters most. */
export function someOf<T>(items: readonly T[], most: number): T[] {
	const count = Math.min(most, items.length);
	return Array.from({ length: count }, (_, i) => items[Math.ceil(((i + 1) * items.length) / count) - 1]!);
}
