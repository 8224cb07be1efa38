import type { Condition, Finding } from '../report.ts';
import { patchFor, type Patch } from './patch.ts';

/** The hint under `x-swarmlab` with which an author confirms a condition. */
export const CONDITION_HINTS: Partial<Record<Condition, readonly [key: string, value: boolean]>> = {
	overlap: ['alone', false],
	rollback: ['rollback', true],
	server: ['job', false],
	check: ['healthcheck', true]
};

/** Whether the drill knows a remedy for a finding, but leaves the decision to the author. */
export const isSuggestion = (found: Finding, patches: readonly Patch[]): boolean =>
	found.conditions !== undefined && !patchFor(patches, found);
