import { sleep, type Process } from '../../sim/process.ts';
import { SwarmError } from '../error.ts';
import type { ManagerContext } from './context.ts';

/** The subset of an engine that `refreshLoop` uses. */
export interface RefreshableEngine {
	readonly id: string;
	readonly name: string;
	/** Name of the machine that runs the engine. */
	readonly machine: string;
	readonly isHealthy: boolean;
	readonly areSpecsOld: boolean;
	/** Returns the delay until the next refresh. */
	refreshMs(): number;
	readSpecs(): Process<void>;
	refreshAll(): Process<void>;
	markHealthy(): void;
	markUnhealthy(): void;
	startEventMonitor(): void;
}

/** Periodically refreshes an engine's cached state. Source: refreshLoop in cluster/node.go (rc1), engine.go (1.2.5). */
export function* refreshLoop(engine: RefreshableEngine, { sim, net, machine, dialect, log }: ManagerContext): Process {
	const isRc1 = dialect === 'rc1';
	for (;;) {
		yield* sleep(engine.refreshMs());
		const wasHealthy = engine.isHealthy;
		// In the trace, attribute any change of health to the event that made the engine's machine unreachable or
		// reachable.
		sim.trace.cause = wasHealthy
			? net.faults.outageCause(machine, engine.machine)
			: net.faults.recoveryCause(engine.machine);
		try {
			if (!isRc1 && (!wasHealthy || engine.areSpecsOld)) yield* updateSpecs(engine, log);
			yield* engine.refreshAll();
			if (isRc1 && !wasHealthy) {
				engine.markHealthy();
				yield* updateSpecs(engine, log);
			}
			if (!wasHealthy) engine.startEventMonitor();
		} catch (error) {
			if (!(error instanceof SwarmError)) throw error;
			if (!isRc1) continue;
			log('error', `[${engine.id}/${engine.name}] Flagging node as dead. Updated state failed: ${error.message}`);
			engine.markUnhealthy();
		}
	}
}

/** @throws SwarmError */
function* updateSpecs(engine: RefreshableEngine, log: ManagerContext['log']): Process<void> {
	try {
		yield* engine.readSpecs();
	} catch (error) {
		if (error instanceof SwarmError) {
			log('error', `Update engine specs failed: ${error.message}`, { id: engine.id, name: engine.name });
		}
		throw error;
	}
}
