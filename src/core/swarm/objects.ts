/**
 * The objects in the replicated store. They follow the JSON form of SwarmKit's api/{objects,specs,types}.proto, with
 * camelCase fields and uppercase enums. Zero values are omitted, except for enums such as states and roles.
 *
 * Treat store objects as immutable: all simulated managers share the same instances.
 */
import type { TaskState } from './task-state.ts';

/** A duration in nanoseconds, as in Docker's API. */
export type Duration = number;
/** An RFC 3339 timestamp with nanosecond precision. */
export type Timestamp = string;

export const SECOND: Duration = 1_000_000_000;
export const MILLISECOND: Duration = 1_000_000;

export interface Version {
	/** The Raft commit index at the start of the transaction that last wrote the object. */
	index: number;
}

export interface Meta {
	version: Version;
	createdAt: Timestamp;
	updatedAt: Timestamp;
}

/** Placeholder metadata for an object that hasn't been stored yet. */
export const NO_META: Meta = { version: { index: 0 }, createdAt: '', updatedAt: '' };

export interface Annotations {
	name: string;
	labels?: Record<string, string>;
}

// ── node ─────────────────────────────────────────────────────────────────────────────────────────────────────────────

export type NodeRole = 'WORKER' | 'MANAGER';
export type Availability = 'ACTIVE' | 'PAUSE' | 'DRAIN';
export type NodeState = 'UNKNOWN' | 'DOWN' | 'READY' | 'DISCONNECTED';

export interface NodeSpec {
	annotations: Annotations;
	desiredRole: NodeRole;
	membership: 'PENDING' | 'ACCEPTED';
	availability: Availability;
}

export interface GenericResource {
	namedResourceSpec?: { kind: string; value: string };
	discreteResourceSpec?: { kind: string; value: number };
}

export interface Resources {
	nanoCpus?: number;
	memoryBytes?: number;
	generic?: GenericResource[];
}

export interface NodeDescription {
	hostname: string;
	/** The machine's name in the trace, if its hostname has been changed. This field doesn't exist in SwarmKit. */
	machine?: string;
	platform: { architecture: string; os: string };
	resources: Resources;
	engine: {
		engineVersion: string;
		labels?: Record<string, string>;
		plugins?: { type: string; name: string }[];
	};
	tlsInfo?: { trustRoot: string; certIssuerSubject: string; certIssuerPublicKey: string };
	/** CSI plugins on this node. */
	csiInfo?: { pluginName: string; nodeId?: string; accessibleTopology?: Topology }[];
}

export interface NetworkAttachment {
	networkId: string;
	/** Addresses in CIDR notation. */
	addresses: string[];
	aliases?: string[];
}

export interface SwarmNode {
	id: string;
	meta: Meta;
	spec: NodeSpec;
	description?: NodeDescription;
	status: { state: NodeState; message?: string; addr?: string };
	/** The node's current role. The role manager updates it to match `spec.desiredRole`. */
	role: NodeRole;
	/** Per-node load-balancer endpoints. */
	attachments?: NetworkAttachment[];
	certificate?: {
		role: NodeRole;
		status: 'PENDING' | 'ISSUED' | 'RENEW' | 'ROTATE';
		issuedAt: Timestamp;
		/** Public key of the issuing root certificate, as base64-encoded DER. */
		issuerPublicKey?: string;
	};
}

// ── service ──────────────────────────────────────────────────────────────────────────────────────────────────────────

export interface PortConfig {
	name?: string;
	protocol: 'TCP' | 'UDP' | 'SCTP';
	targetPort: number;
	/** If 0 or undefined, a port is assigned dynamically. */
	publishedPort?: number;
	publishMode: 'INGRESS' | 'HOST';
}

export interface EndpointSpec {
	mode: 'VIP' | 'DNSRR';
	ports?: PortConfig[];
}

export interface Endpoint {
	spec?: EndpointSpec;
	ports?: PortConfig[];
	virtualIps?: { networkId: string; addr: string }[];
}

export interface RestartPolicy {
	condition: 'NONE' | 'ON_FAILURE' | 'ANY';
	delay?: Duration;
	maxAttempts?: number;
	window?: Duration;
}

export interface UpdateConfig {
	/** Number of tasks to update at a time, or 0 for all at once. */
	parallelism: number;
	delay?: Duration;
	failureAction: 'PAUSE' | 'CONTINUE' | 'ROLLBACK';
	monitor?: Duration;
	maxFailureRatio?: number;
	order: 'STOP_FIRST' | 'START_FIRST';
}

export interface Mount {
	type: 'BIND' | 'VOLUME' | 'TMPFS' | 'NPIPE' | 'CLUSTER';
	source?: string;
	target: string;
	readonly?: boolean;
	/** Mount options in the API's JSON form, which the manager passes to the engine unchanged. */
	options?: Record<string, unknown>;
}

export interface HealthConfig {
	test?: string[];
	interval?: Duration;
	timeout?: Duration;
	retries?: number;
	startPeriod?: Duration;
	startInterval?: Duration;
}

export interface FileReference {
	/** ID of the secret or config. */
	id: string;
	name: string;
	file: { name: string; uid: string; gid: string; mode: number };
}

export interface ContainerSpec {
	image: string;
	labels?: Record<string, string>;
	command?: string[];
	args?: string[];
	hostname?: string;
	env?: string[];
	dir?: string;
	user?: string;
	groups?: string[];
	tty?: boolean;
	openStdin?: boolean;
	readOnly?: boolean;
	stopSignal?: string;
	stopGracePeriod?: Duration;
	mounts?: Mount[];
	hosts?: string[];
	dnsConfig?: { nameservers?: string[]; search?: string[]; options?: string[] };
	healthcheck?: HealthConfig;
	secrets?: FileReference[];
	configs?: FileReference[];
	init?: boolean;
	pullOptions?: { registryAuth?: string };
	/**
	 * Fields in the API's JSON form that the manager passes to the engine unchanged: capabilities, sysctls, ulimits,
	 * privileges and isolation.
	 */
	passed?: Record<string, unknown>;
}

export interface Placement {
	constraints?: string[];
	preferences?: { spread: { spreadDescriptor: string } }[];
	maxReplicas?: number;
	platforms?: { architecture?: string; os?: string }[];
}

export interface NetworkTarget {
	target: string;
	aliases?: string[];
	driverOpts?: Record<string, string>;
}

export interface TaskSpec {
	container?: ContainerSpec;
	/** Set if the task attaches a standalone container to a network, as with `docker run --network`. */
	attachment?: { containerId: string };
	/** A custom runtime. The manager stores such tasks, but simulated engines reject them. */
	generic?: { kind: string };
	resources?: {
		limits?: Resources & { pids?: number };
		reservations?: Resources;
		swapBytes?: number;
		memorySwappiness?: number;
	};
	restart?: RestartPolicy;
	placement?: Placement;
	logDriver?: { name: string; options?: Record<string, string> };
	networks?: NetworkTarget[];
	forceUpdate?: number;
}

export interface ServiceSpec {
	annotations: Annotations;
	task: TaskSpec;
	/** Exactly one of the following four mode fields is set. */
	replicated?: { replicas: number };
	global?: Record<string, never>;
	replicatedJob?: { maxConcurrent: number; totalCompletions: number };
	globalJob?: Record<string, never>;
	update?: UpdateConfig;
	rollback?: UpdateConfig;
	endpoint?: EndpointSpec;
	/** Legacy field, superseded by `task.networks`. */
	networks?: NetworkTarget[];
}

export interface UpdateStatus {
	state: 'UPDATING' | 'PAUSED' | 'COMPLETED' | 'ROLLBACK_STARTED' | 'ROLLBACK_PAUSED' | 'ROLLBACK_COMPLETED';
	startedAt?: Timestamp;
	completedAt?: Timestamp;
	message: string;
}

export interface Service {
	id: string;
	meta: Meta;
	spec: ServiceSpec;
	specVersion?: Version;
	previousSpec?: ServiceSpec;
	previousSpecVersion?: Version;
	endpoint?: Endpoint;
	updateStatus?: UpdateStatus;
	jobStatus?: { jobIteration: Version; lastExecution?: Timestamp };
}

// ── task ─────────────────────────────────────────────────────────────────────────────────────────────────────────────

export interface TaskStatus {
	timestamp: Timestamp;
	state: TaskState;
	message?: string;
	err?: string;
	container?: { containerId: string; pid?: number; exitCode?: number };
	portStatus?: { ports: PortConfig[] };
	appliedBy?: string;
	appliedAt?: Timestamp;
}

export interface Task {
	id: string;
	meta: Meta;
	spec: TaskSpec;
	specVersion?: Version;
	serviceId?: string;
	/** The replica number. Starts at 1 for replicated services and at 0 for jobs. Always 0 for global services. */
	slot: number;
	nodeId?: string;
	annotations?: Annotations;
	serviceAnnotations: Annotations;
	status: TaskStatus;
	desiredState: TaskState;
	networks?: NetworkAttachment[];
	endpoint?: Endpoint;
	logDriver?: { name: string; options?: Record<string, string> };
	assignedGenericResources?: GenericResource[];
	/** The cluster volumes that the scheduler chose for the task's mounts. */
	volumes?: VolumeAttachment[];
	jobIteration?: Version;
}

// ── other objects ────────────────────────────────────────────────────────────────────────────────────────────────────

export interface IpamConfig {
	family?: 'IPV4' | 'IPV6';
	subnet: string;
	range?: string;
	gateway?: string;
	reserved?: Record<string, string>;
}

export interface Network {
	id: string;
	meta: Meta;
	spec: {
		annotations: Annotations;
		driverConfig?: { name: string; options?: Record<string, string> };
		internal?: boolean;
		attachable?: boolean;
		ingress?: boolean;
		ipv6Enabled?: boolean;
		ipam?: { driver?: { name: string; options?: Record<string, string> }; configs?: IpamConfig[] };
		configFrom?: string;
	};
	driverState?: { name: string; options?: Record<string, string> };
	ipam?: { driver: { name: string }; configs: IpamConfig[] };
}

export interface Secret {
	id: string;
	meta: Meta;
	spec: {
		annotations: Annotations;
		data?: string;
		driver?: { name: string; options?: Record<string, string> };
		templating?: { name: string };
	};
	internal?: boolean;
}

export interface Config {
	id: string;
	meta: Meta;
	spec: { annotations: Annotations; data?: string; templating?: { name: string } };
}

export interface Topology {
	segments?: Record<string, string>;
}

export interface VolumeSpec {
	annotations: Annotations;
	group?: string;
	driver?: { name: string; options?: Record<string, string> };
	accessMode?: {
		scope: 'SINGLE_NODE' | 'MULTI_NODE';
		sharing: 'NONE' | 'READ_ONLY' | 'ONE_WRITER' | 'ALL';
		/** Exactly one of `block` and `mount` is set. */
		block?: Record<string, never>;
		mount?: { fsType?: string; mountFlags?: string[] };
	};
	secrets?: { key: string; secret: string }[];
	accessibilityRequirements?: { requisite?: Topology[]; preferred?: Topology[] };
	capacityRange?: { requiredBytes?: number; limitBytes?: number };
	availability: Availability;
}

/** A cluster (CSI) volume. */
export interface Volume {
	id: string;
	meta: Meta;
	spec: VolumeSpec;
	/** The volume's publish state on each node that uses it. */
	publishStatus?: VolumePublishStatus[];
	/**
	 * Details reported by the CSI plugin after creating the volume. Stays unset here, because plugins aren't simulated.
	 */
	volumeInfo?: {
		capacityBytes?: number;
		volumeContext?: Record<string, string>;
		volumeId?: string;
		accessibleTopology?: Topology[];
	};
	pendingDelete?: boolean;
}

export interface VolumePublishStatus {
	nodeId: string;
	state: 'PENDING_PUBLISH' | 'PUBLISHED' | 'PENDING_NODE_UNPUBLISH' | 'PENDING_UNPUBLISH';
	publishContext?: Record<string, string>;
}

export interface VolumeAttachment {
	id: string;
	source: string;
	target: string;
}

export interface ClusterSpec {
	annotations: Annotations;
	orchestration: { taskHistoryRetentionLimit?: number };
	raft: {
		snapshotInterval: number;
		keepOldSnapshots?: number;
		logEntriesForSlowFollowers: number;
		heartbeatTick: number;
		electionTick: number;
	};
	dispatcher: { heartbeatPeriod: Duration };
	caConfig: { nodeCertExpiry: Duration; externalCas?: unknown[]; forceRotate?: number; signingCaCert?: string };
	taskDefaults: { logDriver?: { name: string; options?: Record<string, string> } };
	encryptionConfig: { autoLockManagers?: boolean };
	/** Controls which joining nodes are accepted automatically. Only used before join tokens were introduced. */
	acceptancePolicy?: { policies: { role: NodeRole; autoaccept: boolean; secret?: string }[] };
}

export interface Cluster {
	id: string;
	meta: Meta;
	spec: ClusterSpec;
	rootCa: {
		caCert: string;
		caCertHash: string;
		joinTokens: { worker: string; manager: string };
		lastForcedRotation?: number;
		/** The new root certificate, while a rotation is in progress. */
		rootRotation?: { caCert: string; caCertHash: string };
	};
	unlockKeys?: { subsystem: string; key: string }[];
	defaultAddressPool?: string[];
	subnetSize?: number;
	vxlanUdpPort?: number;
}

/** The tables of the store. */
export interface Tables {
	node: SwarmNode;
	service: Service;
	task: Task;
	network: Network;
	secret: Secret;
	config: Config;
	volume: Volume;
	cluster: Cluster;
}
export type Kind = keyof Tables;
export const KINDS: readonly Kind[] = ['node', 'service', 'task', 'network', 'secret', 'config', 'volume', 'cluster'];

export function nameOf(kind: Kind, object: Tables[Kind]): string {
	if (kind === 'task') return (object as Task).annotations?.name ?? '';
	return (object as Exclude<Tables[Kind], Task>).spec.annotations.name;
}
