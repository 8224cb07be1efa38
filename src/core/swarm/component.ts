import type { Era } from '../era/era.ts';
import type { Rng } from '../sim/rng.ts';
import type { Scope } from '../sim/scope.ts';
import type { Sim } from '../sim/sim.ts';
import type { MemoryStore } from './store/store.ts';

/**
 * The context passed to each leader-only component (see becomeLeader in SwarmKit's manager.go). `scope` ends when
 * leadership is lost, which cancels the component's timers.
 */
export interface LeaderContext {
	readonly sim: Sim;
	readonly scope: Scope;
	readonly store: MemoryStore;
	/** A random number generator that is already forked for this component. */
	readonly rng: Rng;
	readonly era: Era;
	/** Name of this manager's machine, used in trace events. */
	readonly where: string;
	/** Writes to the daemon's log. */
	logError?(text: string, error: string): void;
}
