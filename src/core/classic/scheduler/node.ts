/** A snapshot of an engine's state, used for scheduling. */
export interface SchedulerNode {
	id: string;
	name: string;
	labels: Readonly<Record<string, string>>;
	/** All containers, including stopped ones and those still being created. */
	containers: readonly NodeContainer[];
	images: readonly NodeImage[];
	/** Reserved memory, in bytes. */
	usedMemory: number;
	usedCpus: number;
	/** Memory capacity in bytes, including overcommit. */
	totalMemory: number;
	totalCpus: number;
	/** Health score from 0 (unhealthy) to 100. */
	health: number;
}

export interface NodeContainer {
	id: string;
	/** Container names without the leading slash. */
	names: readonly string[];
	labels: Readonly<Record<string, string>>;
	/** Both the requested and the actually bound host ports. */
	ports: readonly HostPort[];
	isOnHostNetwork: boolean;
	/** Exposed ports, e.g. '80/tcp'. */
	exposed: readonly string[];
}

export interface NodeImage {
	id: string;
	/** Repository tags, e.g. 'redis:latest'. */
	tags: readonly string[];
}

export interface HostPort {
	hostIp: string;
	/** The port number, or '' to let Docker choose one. */
	hostPort: string;
}

/** The scheduling requirements of a new container. */
export interface Requirements {
	constraints: readonly string[];
	affinities: readonly string[];
	whitelists: readonly string[];
	ports: readonly HostPort[];
	isOnHostNetwork: boolean;
	exposed: readonly string[];
	volumesFrom: readonly string[];
	links: readonly string[];
	/** For example, 'bridge' or 'container:db'. */
	networkMode: string;
	/** Memory to reserve, in bytes. */
	memory: number;
	cpus: number;
}

export const NO_REQUIREMENTS: Requirements = {
	constraints: [],
	affinities: [],
	whitelists: [],
	ports: [],
	isOnHostNetwork: false,
	exposed: [],
	volumesFrom: [],
	links: [],
	networkMode: '',
	memory: 0,
	cpus: 0
};
