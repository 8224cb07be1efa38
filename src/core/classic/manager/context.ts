import type { Net } from '../../sim/net/net.ts';
import type { Rng } from '../../sim/rng.ts';
import type { Scope } from '../../sim/scope.ts';
import type { Sim } from '../../sim/sim.ts';
import type { Dialect } from '../dialect.ts';
import type { Scheduler } from '../scheduler/scheduler.ts';

/** Configuration and services shared by the components of a running manager. */
export interface ManagerContext {
	dialect: Dialect;
	sim: Sim;
	net: Net;
	/** Owns the manager's processes and timers. Ends when `swarm manage` exits. */
	scope: Scope;
	rng: Rng;
	/** Name of the machine that runs the manager. */
	machine: string;
	/** The machine's kernel version, as printed by `uname -r`. */
	kernel: string;
	/** The machine's architecture as a GOARCH value, such as 'amd64'. */
	architecture: string;
	/** The manager's advertised or listen address, which identifies it in the trace. */
	listenAddress: string;
	scheduler: Scheduler;
	strategyName: string;
	overcommit: number;
	createRetry: number;
	failureRetry: number;
	/** The discovery URL. Backends that can't be watched are polled every `heartbeatMs`. */
	discovery: string;
	heartbeatMs: number;
	/** Minimum and maximum interval between refreshes of an engine. */
	refreshMs: readonly [number, number];
	log: (
		level: 'debug' | 'info' | 'warning' | 'error',
		message: string,
		fields?: Readonly<Record<string, string>>
	) => void;
}

/** Emits a trace event with the manager's state and role. */
export function traceManagerState(
	context: ManagerContext,
	is: { state: 'running' | 'stopped'; role: 'primary' | 'replica'; primary: string }
): void {
	const { sim, machine, listenAddress: listens, dialect, strategyName, scheduler, discovery, heartbeatMs } = context;
	const seq = sim.trace.emit({
		type: 'classic.manager',
		where: machine,
		manager: listens,
		...is,
		dialect,
		strategy: strategyName,
		filters: scheduler.filters.map(({ name }) => name),
		discovery,
		heartbeatMs
	});
	if (is.state === 'stopped') sim.trace.latest.set(`${listens} stopped`, seq);
}
