import type { Refusal } from '../../trace-events.ts';
import { nodeMatches, parseConstraints, ConstraintError, type Constraint } from '../constraint.ts';
import type { Mount, Network, NodeDescription, Task } from '../objects.ts';
import { hasEnough, kindOf } from './generic-resources.ts';
import { hostPorts, reservationsOf, type NodeInfo } from './nodes.ts';
import { clusterMounts, type VolumeSet } from './volumes.ts';

/** A scheduling check that decides whether a node can run a task. */
export interface Filter {
	/** Sets the task for subsequent checks. Returns false if the filter doesn't apply to it. */
	setTask(task: Task): boolean;
	check(info: NodeInfo): boolean;
	/** Describes why `check` has rejected a node. */
	refusal(info: NodeInfo): Refusal;
	/** Returns the error text for `docker service ps`, given the number of nodes that this filter rejected. */
	explain(nodes: number): string;
}

/**
 * Creates the scheduler's filters in evaluation order. A rejected node is counted only by the first filter that rejects
 * it.
 *
 * Source: swarmkit manager/scheduler/filter.go.
 */
export function createFilters(networkById: (id: string) => Network | undefined, volumes: VolumeSet): Filter[] {
	return [
		ready(),
		resources(),
		plugins(networkById),
		constraints(),
		platform(),
		hostPort(),
		maxReplicas(),
		clusterVolumes(volumes)
	];
}

const onNodes = (text: string, nodes: number): string => `${text} on ${nodes === 1 ? '1 node' : `${nodes} nodes`}`;

function ready(): Filter {
	return {
		setTask: () => true,
		check: ({ node }) => node.status.state === 'READY' && node.spec.availability === 'ACTIVE',
		refusal: ({ node: { status, spec } }) => ({
			filter: 'available',
			state: status.state !== 'READY' ? 'down' : spec.availability === 'DRAIN' ? 'drain' : 'pause'
		}),
		explain: (nodes) => `${nodes === 1 ? '1 node' : `${nodes} nodes`} not available for new tasks`
	};
}

function resources(): Filter {
	let task: Task;
	return {
		setTask(next) {
			task = next;
			const { nanoCpus, memoryBytes, generic } = reservationsOf(next);
			return (nanoCpus ?? 0) !== 0 || (memoryBytes ?? 0) !== 0 || (generic ?? []).length > 0;
		},
		check({ available }) {
			const { nanoCpus, memoryBytes, generic } = reservationsOf(task);
			if ((nanoCpus ?? 0) > available.nanoCpus || (memoryBytes ?? 0) > available.memoryBytes) return false;
			return (generic ?? []).every((wanted) => hasEnough(available.generic, wanted));
		},
		refusal({ available }) {
			const { nanoCpus = 0, memoryBytes = 0, generic = [] } = reservationsOf(task);
			const filter = 'resources';
			if (memoryBytes > available.memoryBytes)
				return { filter, lacks: 'memory', left: available.memoryBytes / 2 ** 20 };
			if (nanoCpus > available.nanoCpus) return { filter, lacks: 'cpus', left: available.nanoCpus / 1e9 };
			return { filter, lacks: 'generic', kind: kindOf(generic.find((one) => !hasEnough(available.generic, one))!) };
		},
		explain: (nodes) => onNodes('insufficient resources', nodes)
	};
}

/**
 * Checks that a node has the task's volume, network and log drivers. Nodes that don't report their plugins always pass.
 */
function plugins(networkById: (id: string) => Network | undefined): Filter {
	let drivers: { type: 'Volume' | 'Network' | 'Log'; name: string }[] = [];
	function missingOn({ node }: NodeInfo): string | undefined {
		const known: NodeDescription['engine']['plugins'] = node.description?.engine?.plugins;
		if (!known) return undefined;
		return drivers.find(({ type, name }) => {
			const ofType = known.filter((plugin) => plugin.type === type);
			// Old engines do not report log drivers at all.
			if (type === 'Log' && ofType.length === 0) return false;
			return !ofType.some((plugin) => plugin.name === name || plugin.name === `${name}:latest`);
		})?.name;
	}
	return {
		setTask(task) {
			const mounts = (task.spec.container?.mounts ?? []).map(volumeDriver).filter((name) => name !== undefined);
			const logDriver = task.spec.logDriver;
			const applies = (task.networks ?? []).length > 0 || logDriver !== undefined || mounts.length > 0;
			drivers = mounts.map((name) => ({ type: 'Volume', name }));
			for (const attachment of task.networks ?? []) {
				const name = networkById(attachment.networkId)?.driverState?.name ?? '';
				if (name !== '') drivers.push({ type: 'Network', name });
			}
			if (logDriver && logDriver.name !== 'none' && logDriver.name !== '')
				drivers.push({ type: 'Log', name: logDriver.name });
			return applies;
		},
		check: (info) => missingOn(info) === undefined,
		refusal: (info) => ({ filter: 'plugin', name: missingOn(info)! }),
		explain: (nodes) => onNodes('missing plugin', nodes)
	};
}

function constraints(): Filter {
	let wanted: Constraint[] = [];
	return {
		setTask(task) {
			const expressions = task.spec.placement?.constraints ?? [];
			if (expressions.length === 0) return false;
			try {
				wanted = parseConstraints(expressions);
				return true;
			} catch (error) {
				if (error instanceof ConstraintError) return false;
				throw error;
			}
		},
		check: ({ node }) => nodeMatches(wanted, node),
		refusal({ node }) {
			const { key, op, value } = wanted.find((one) => !nodeMatches([one], node))!;
			return { filter: 'constraint', constraint: `${key} ${op} ${value}` };
		},
		explain: (nodes) => onNodes('scheduling constraints not satisfied', nodes)
	};
}

function platform(): Filter {
	let supported: { architecture: string; os: string }[] = [];
	return {
		setTask(task) {
			supported = (task.spec.placement?.platforms ?? []).map(({ architecture = '', os = '' }) => ({
				architecture: normaliseArchitecture(architecture),
				os
			}));
			return supported.length > 0;
		},
		check({ node }) {
			const own = node.description?.platform;
			if (!own) return false;
			const ownArchitecture = normaliseArchitecture(own.architecture ?? '');
			for (const { architecture, os } of supported) {
				if ((architecture === '' || architecture === ownArchitecture) && (os === '' || os === own.os)) return true;
			}
			return false;
		},
		refusal({ node }) {
			const { os = '', architecture = '' } = node.description?.platform ?? {};
			return { filter: 'platform', platform: `${os}/${normaliseArchitecture(architecture)}` };
		},
		explain: (nodes) => onNodes('unsupported platform', nodes)
	};
}

function hostPort(): Filter {
	let task: Task;
	return {
		setTask(next) {
			task = next;
			return hostPorts(next).length > 0;
		},
		check: (info) => hostPorts(task).every((port) => !info.hasHostPort(port)),
		refusal: (info) => ({
			filter: 'port',
			port: hostPorts(task).find((port) => info.hasHostPort(port))!.publishedPort!
		}),
		explain: (nodes) => onNodes('host-mode port already in use', nodes)
	};
}

function maxReplicas(): Filter {
	let task: Task;
	return {
		setTask(next) {
			task = next;
			return (next.spec.placement?.maxReplicas ?? 0) > 0;
		},
		check: (info) => info.activeTasksOf(task.serviceId) < (task.spec.placement?.maxReplicas ?? 0),
		refusal: () => ({ filter: 'max replicas', max: task.spec.placement!.maxReplicas! }),
		// This ungrammatical message matches SwarmKit's.
		explain: () => 'max replicas per node limit exceed'
	};
}

/**
 * Accepts a node if at least one of the task's cluster volumes is available on it. The other mounts are checked when
 * volumes are assigned.
 */
function clusterVolumes(volumes: VolumeSet): Filter {
	let mounts: Mount[] = [];
	return {
		setTask(task) {
			mounts = clusterMounts(task);
			return mounts.length > 0;
		},
		check: (info) => mounts.some((mount) => volumes.find(mount, info) !== undefined),
		refusal: () => ({ filter: 'volume' }),
		explain: (nodes) => onNodes('cannot fulfill requested CSI volume mounts', nodes)
	};
}

/** Converts `uname` architecture names to Go's names. */
function normaliseArchitecture(name: string): string {
	return name === 'x86_64' ? 'amd64' : name === 'aarch64' ? 'arm64' : name;
}

function volumeDriver(mount: Mount): string | undefined {
	if (mount.type !== 'VOLUME') return undefined;
	const volume = mount.options?.['VolumeOptions'] as { DriverConfig?: { Name?: string } } | undefined;
	const name = volume?.DriverConfig?.Name ?? '';
	return name === '' || name === 'local' ? undefined : name;
}
