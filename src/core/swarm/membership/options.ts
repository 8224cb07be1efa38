import type { Era } from '../../era/era.ts';
import type { Net } from '../../sim/net/net.ts';
import type { Host } from '../../sim/net/host.ts';
import type { Rng } from '../../sim/rng.ts';
import type { Scope } from '../../sim/scope.ts';
import type { Sim } from '../../sim/sim.ts';
import type { Executor } from '../agent/controller.ts';
import type { DiskFiles } from '../disk-files.ts';
import type { SwarmDisk } from '../disk.ts';
import type { StoreListener } from '../store/store.ts';
import type { LeaderLoop } from '../manager/loops.ts';

/** The dependencies that a daemon passes to its swarm implementation. */
export interface SwarmOptions {
	sim: Sim;
	/** The daemon's scope. */
	scope: Scope;
	net: Net;
	host: Host;
	hostname: string;
	/** The machine's IP address. */
	address: string;
	/** Looks a name up in the machine's /etc/hosts. */
	addressInHosts?: (name: string) => string | undefined;
	era: Era;
	executor: Executor;
	/** Called for every transaction that this machine's manager applies. */
	onStoreChange?: StoreListener;
	/**
	 * Called on a fatal error that must crash the daemon. Receives the log message and its logrus fields, such as
	 * 'module=raft'.
	 */
	onPanic?: (why: string, fields: string) => void;
	/** Writes an error to the daemon's log. */
	logError?: (text: string, fields: string) => void;
	/** The machine's persistent swarm state, which survives daemon restarts. */
	disk: SwarmDisk;
	/** Exposes `disk` as files under /var/lib/docker/swarm. */
	diskFiles?: DiskFiles;
	rng: Rng;
	/** The components to run on the leader. Defaults to LEADER_LOOPS. */
	loops?: readonly LeaderLoop[];
}
