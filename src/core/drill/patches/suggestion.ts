import type { Condition, DrillFinding } from '../report.ts';
import { patchFor, type Patch } from './patch.ts';

/** For each condition, the `x-swarmlab` key and value with which the user confirms that it's met. */
export const CONDITION_HINTS: Partial<Record<Condition, readonly [key: string, value: boolean]>> = {
	overlap: ['alone', false],
	rollback: ['rollback', true],
	server: ['job', false],
	check: ['healthcheck', true]
};

/** Returns true if a finding has a known fix that's only suggested, not applied. */
export const isSuggestion = (found: DrillFinding, patches: readonly Patch[]): boolean =>
	found.conditions !== undefined && !patchFor(patches, found);
