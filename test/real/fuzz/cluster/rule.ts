import type { TracedEvent } from '../../../../src/core/sim/trace.ts';
import type { World } from '../../../../src/core/world/world.ts';
import type { AgreedStore } from './agreed-store.ts';
import type { InvariantLog } from './invariants.ts';

/** Checks one or more invariants. */
export interface Rule {
	/** Called for every trace event that isn't classified as noise. */
	see?(event: TracedEvent): void;
	/** Called every second once everything has been repaired. */
	look?(calmMs: number): void;
	/** Called once the repaired cluster has had time to settle. */
	end?(): void;
}

export interface Surroundings {
	world: World;
	agreed: AgreedStore;
	findings: InvariantLog;
}

export type CreateRule = (around: Surroundings) => Rule;
