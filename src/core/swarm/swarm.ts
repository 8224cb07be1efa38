import type { Process } from '../sim/process.ts';
import type { LogLine } from './agent/controller.ts';
import type {
	ClusterSpec,
	Kind,
	NodeSpec,
	Service,
	ServiceSpec,
	SwarmNode,
	Network,
	Secret,
	Config,
	Cluster,
	Tables,
	Volume,
	VolumeSpec
} from './objects.ts';
import type { ReadTx } from './store/store.ts';

/** A gRPC status code from SwarmKit, or 'docker' for an error from the daemon itself. */
export type SwarmErrorCode =
	| 'InvalidArgument'
	| 'NotFound'
	| 'AlreadyExists'
	| 'FailedPrecondition'
	| 'PermissionDenied'
	| 'Unavailable'
	| 'DeadlineExceeded'
	| 'Unknown'
	| 'Internal'
	| 'Unimplemented'
	| 'docker';

/** A user-facing error from a swarm operation. `status` is the HTTP status that the daemon responds with. */
export class SwarmError extends Error {
	override name = 'SwarmError';
	constructor(
		readonly code: SwarmErrorCode,
		message: string,
		readonly status = STATUS[code]
	) {
		super(message);
	}

	/** The message as the Docker API returns it, including the gRPC prefix if there is one. */
	get text(): string {
		return this.code === 'docker' ? this.message : `rpc error: code = ${this.code} desc = ${this.message}`;
	}
}

const STATUS: Record<SwarmErrorCode, number> = {
	InvalidArgument: 400,
	NotFound: 404,
	AlreadyExists: 409,
	FailedPrecondition: 400,
	PermissionDenied: 403,
	Unavailable: 503,
	DeadlineExceeded: 500,
	Unknown: 500,
	Internal: 500,
	Unimplemented: 501,
	docker: 503
};

export interface InitRequest {
	listenAddr: string;
	/** The address to advertise, with an optional port, or '' to choose it automatically. */
	advertiseAddr: string;
	dataPathAddr?: string;
	dataPathPort?: number;
	forceNewCluster: boolean;
	availability: NodeSpec['availability'];
	autoLockManagers: boolean;
	/** If omitted, the daemon's default pool is used. */
	defaultAddressPool?: string[];
	subnetSize: number;
	/** Fields of the cluster's spec that differ from the defaults. */
	spec: Partial<ClusterSpec>;
}

export interface JoinRequest {
	listenAddr: string;
	advertiseAddr: string;
	dataPathAddr?: string;
	/** The managers to contact, as host or host:port. */
	remoteAddrs: string[];
	/** The join token. Empty for Docker versions without tokens, where `manager` selects the role. */
	token: string;
	manager?: boolean;
	availability: NodeSpec['availability'];
}

/** The swarm section of `docker info`. */
export interface SwarmInfo {
	nodeId: string;
	nodeAddr: string;
	localNodeState: 'inactive' | 'pending' | 'active' | 'error' | 'locked';
	/** True if a manager is running on this node. */
	controlAvailable: boolean;
	error: string;
	remoteManagers: { nodeId: string; addr: string }[];
	/** The following three fields are only set on a manager that can reach the leader. */
	cluster?: Cluster;
	nodes?: number;
	managers?: number;
}

export interface ManagerStatus {
	nodeId: string;
	leader: boolean;
	reachability: 'unknown' | 'unreachable' | 'reachable';
	/** The manager's advertise address, as host:port. */
	addr: string;
}

/**
 * The Docker daemon's interface to swarm mode, like moby's daemon/cluster. Operations that take time are processes.
 * User errors are thrown as SwarmError, with Docker's exact message.
 */
export interface Swarm {
	/** Returns the locally known swarm state, without contacting the leader. */
	local(): SwarmInfo;
	/** Returns the swarm state. On a manager, also fetches the cluster object and node counts from the leader. */
	info(): Process<SwarmInfo>;
	/** @returns the node's ID */
	init(request: InitRequest): Process<string>;
	join(request: JoinRequest): Process<void>;
	leave(force: boolean): Process<void>;
	unlock(key: string): Process<void>;
	unlockKey(): Process<string>;
	/** Returns the control API. Throws a SwarmError if no manager is running on this node. */
	control(): ControlApi;
	/** Returns this manager's copy of the store, without contacting the leader. Undefined if no manager is running here. */
	localStore(): ReadTx | undefined;
	/**
	 * Returns the API for attaching standalone containers to overlay networks, or undefined if the node isn't active in a
	 * swarm.
	 */
	attachments(): AttachmentApi | undefined;
	/** Restores the node from its state on disk. Called when the daemon starts. */
	start(): void;
	/** Stops the node and keeps its state on disk. Called when the daemon exits or is killed. */
	stop(): void;
}

/** Attaches standalone containers to overlay networks through the leader. Methods throw SwarmError on failure. */
export interface AttachmentApi {
	/** Creates a network attachment task for the container, and returns the task's ID. */
	attach(target: string, containerId: string, addresses: string[]): Process<string>;
	detach(attachmentId: string): Process<void>;
}

/**
 * SwarmKit's control API. Reads and writes are forwarded to the leader (see manager/leader-proxy.ts). Calls wait for a
 * leader, but fail immediately once there has been none for ten seconds. Errors are thrown as SwarmError.
 */
export interface ControlApi {
	/** Returns an object by its full ID. Names and ID prefixes aren't accepted. */
	get<K extends Kind>(kind: K, id: string): Process<Tables[K]>;
	list<K extends Kind>(kind: K): Process<Tables[K][]>;
	/** Lists several kinds of objects in one consistent read. */
	listMany(kinds: readonly Kind[]): Process<{ [K in Kind]: Tables[K][] }>;
	managerStatuses(): Process<ManagerStatus[]>;
	createService(spec: ServiceSpec): Process<Service>;
	updateService(id: string, version: number, spec: ServiceSpec, rollback: 'none' | 'previous'): Process<Service>;
	removeService(id: string): Process<void>;
	updateNode(id: string, version: number, spec: NodeSpec): Process<SwarmNode>;
	removeNode(id: string, force: boolean): Process<void>;
	createNetwork(spec: Network['spec']): Process<Network>;
	removeNetwork(id: string): Process<void>;
	createSecret(spec: Secret['spec']): Process<Secret>;
	updateSecret(id: string, version: number, spec: Secret['spec']): Process<Secret>;
	removeSecret(id: string): Process<void>;
	createConfig(spec: Config['spec']): Process<Config>;
	updateConfig(id: string, version: number, spec: Config['spec']): Process<Config>;
	removeConfig(id: string): Process<void>;
	createVolume(spec: VolumeSpec): Process<Volume>;
	updateVolume(id: string, version: number, spec: VolumeSpec): Process<Volume>;
	removeVolume(id: string, force: boolean): Process<void>;
	updateCluster(
		version: number,
		spec: ClusterSpec,
		rotate: { workerToken: boolean; managerToken: boolean; unlockKey: boolean }
	): Process<Cluster>;
	/** Streams the logs of the selected tasks from their nodes (swarmkit manager/logbroker). */
	subscribeLogs(
		selector: { serviceIds: string[]; taskIds: string[] },
		options: LogSubscribeOptions
	): Process<LogSubscription>;
}

/** The control API's request-response methods. Log streams are handled separately, by the log broker. */
export type LeaderApi = Omit<ControlApi, 'subscribeLogs'>;

export interface LogSubscribeOptions {
	follow: boolean;
	stdout: boolean;
	stderr: boolean;
	/** Number of lines to return from the end of each task's log, or undefined for all lines. */
	tail?: number;
	/** Earliest time to include, as a Unix timestamp in seconds. */
	since?: number;
}

export interface LogMessage extends LogLine {
	serviceId: string;
	nodeId: string;
	taskId: string;
}

export interface LogSubscription {
	/** Waits for the next log line or error. Returns undefined when the subscription has ended. */
	read(): Process<LogMessage | { error: string } | undefined>;
	close(): void;
}
