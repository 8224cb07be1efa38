import type { Era } from '../era/era.ts';
import type { Files } from '../sim/fs/files.ts';
import type { Net } from '../sim/net/net.ts';
import type { Host } from '../sim/net/host.ts';
import type { Rng } from '../sim/rng.ts';
import type { Scope } from '../sim/scope.ts';
import type { Sim } from '../sim/sim.ts';
import type { Kernel, Program } from '../sim/sys.ts';
import type { DaemonConfig } from './daemon/config.ts';
import type { Events } from './daemon/events.ts';
import type { HostLog } from './logs/host-log.ts';
import type { RegistryClient, Registry } from './registry/registry.ts';
import type { CreateTerminal } from './runtime/terminal.ts';

/**
 * The standard Linux commands that containers can run, including sh. The table is injected so that the engine doesn't
 * depend on the shell.
 */
export interface CommandTable {
	/**
	 * Returns a command in the given variant, since BusyBox and GNU tools differ. 'installed' selects the GNU variant
	 * from a package, and 'missing' a stub that reports an error.
	 */
	program(name: string, userland: 'busybox' | 'debian' | 'installed' | 'missing'): Program | undefined;
	/** The host's kernel. */
	kernel?: Kernel;
	/** Returns all command names, sorted. */
	names(): readonly string[];
	/** Creates terminals for `run -t` and `exec -t`. Defaults to the engine's minimal implementation. */
	createTerminal?: CreateTerminal;
}

/** State shared by the components of a running daemon. It's recreated on every daemon start. */
export interface EngineContext {
	readonly sim: Sim;
	/** The daemon's scope, which ends when the daemon stops. */
	readonly scope: Scope;
	/** The machine's scope, which ends at power-off. It owns containers and kernel state. */
	readonly machineScope: Scope;
	readonly net: Net;
	readonly host: Host;
	/** The host's file system, for bind mounts. */
	readonly files: Files;
	/** Name of the machine, for the trace. */
	readonly where: string;
	readonly era: Era;
	readonly rng: Rng;
	readonly events: Events;
	/** How long a stand-in takes to start listening, in ms. */
	readonly standInStartMs: number;
	readonly registry: Registry;
	/** The address and trust settings that this machine uses to contact registries. */
	readonly registryClient: RegistryClient;
	/** True if the kernel has the ip_vs module, which service load balancing needs. */
	readonly hasIpvs: boolean;
	readonly config: DaemonConfig;
	/** The host's system log. */
	readonly hostLog: HostLog;
	readonly commands: CommandTable;
	/** Returns the next ID for a request to a published port. IDs start at 1 and are unique across the cluster. */
	readonly nextRequest: () => number;
}
