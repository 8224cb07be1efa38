import type { Disk as RaftDisk } from '../raft/storage.ts';
import type { Validity } from './ca/validity.ts';
import type { NodeRole, SwarmNode, Task } from './objects.ts';

/**
 * A machine's persistent swarm state (/var/lib/docker/swarm), as plain data. The machine owns it, so it survives daemon
 * restarts and power cuts.
 */
export interface SwarmDisk {
	/** The node's settings and identity, or undefined if it isn't in a swarm. */
	node?: NodeRecord;
	/**
	 * Validity period of the node's certificates. It isn't loaded from the files, so restoring a backup doesn't change
	 * it.
	 */
	validity?: Validity;
	/** The content of swarm-node.crt. It exists only for users to inspect. */
	certificate?: string;
	/** True if the Raft write-ahead log was corrupt when the daemon started. */
	isLogDamaged?: boolean;
	/** A manager's Raft ID, log and snapshot. */
	raft?: RaftRecord;
	/** The agent's task database: the assigned tasks with their local status, by task ID. */
	tasks: Record<string, Task>;
}

export interface NodeRecord {
	/** The node's ID, or '' until a certificate has been issued. */
	nodeId: string;
	/** The role in the node's certificate, or undefined until a certificate has been issued. */
	role?: NodeRole;
	/** When the certificate expires, in Unix milliseconds. */
	certificateEndsMs: number;
	/** Hex-encoded SHA-256 of the root certificate, or '' if it isn't known yet. */
	rootDigest: string;
	/** The root certificate in PEM format, once it has been received from a manager. */
	rootCertificate?: string;
	listenAddr: string;
	/** The host:port at which other managers reach this node. */
	advertiseAddr: string;
	/** The address for overlay network traffic. Defaults to the advertise address. */
	dataPathAddr?: string | undefined;
	/** Addresses given to `swarm join`; empty on the node that has initialised the swarm. */
	joinAddrs: string[];
	token: string;
	/** True to join as a manager. Only used by Docker versions without join tokens. */
	wishesManager: boolean;
	availability: SwarmNode['spec']['availability'];
	/** Managers known so far. */
	remotes: { nodeId: string; addr: string }[];
	/** The unlock key required at startup. Only set on managers with autolock enabled. */
	lockKey?: string;
}

export interface RaftRecord {
	/** A random ID, generated each time the node joins the Raft cluster. */
	raftId: string;
	storage: RaftDisk;
}

export function createSwarmDisk(): SwarmDisk {
	return { tasks: {} };
}
