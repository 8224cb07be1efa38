import type { Mount, Task, Topology, Volume, VolumeAttachment } from '../objects.ts';
import type { NodeInfo } from './nodes.ts';

interface Usage {
	nodeId: string;
	isReadOnly: boolean;
}

/** A volume that its CSI plugin has created, and the tasks that use it. */
interface KnownVolume {
	volume: Volume;
	tasks: Map<string, Usage>;
}

/**
 * Tracks the cluster (CSI) volumes that the scheduler can assign to tasks.
 *
 * Source: swarmkit manager/scheduler/volumes.go. For a volume group, we pick the oldest suitable volume, while SwarmKit
 * uses Go's map order.
 */
export class VolumeSet {
	private readonly known = new Map<string, KnownVolume>();

	/** Adds or updates a volume. Returns false and ignores it if its plugin hasn't created it yet. */
	addOrUpdate(volume: Volume): boolean {
		if (!volume.volumeInfo?.volumeId) return false;
		const known = this.known.get(volume.id);
		if (known) known.volume = volume;
		else this.known.set(volume.id, { volume, tasks: new Map() });
		return true;
	}

	remove(id: string): void {
		this.known.delete(id);
	}

	/**
	 * Returns the ID of a volume that can satisfy the mount on this node. The mount's source is a volume name or
	 * `group:<name>`.
	 */
	find(mount: Mount, info: NodeInfo): string | undefined {
		const source = mount.source ?? '';
		const group = source.startsWith('group:') ? source.slice('group:'.length) : undefined;
		for (const known of this.known.values()) {
			const { spec, id } = known.volume;
			const isMatch = group === undefined ? spec.annotations.name === source : (spec.group ?? '') === group;
			if (isMatch && fits(known, info, mount.readonly ?? false)) return id;
		}
		return undefined;
	}

	/**
	 * Chooses a volume for each of the task's cluster mounts, without reserving them. On failure, `missing` is the source
	 * of the first unsatisfied mount.
	 */
	choose(task: Task, info: NodeInfo): { attachments: VolumeAttachment[]; missing?: string } {
		const attachments: VolumeAttachment[] = [];
		let missing: string | undefined;
		for (const mount of clusterMounts(task)) {
			const id = this.find(mount, info);
			if (id === undefined) {
				missing = mount.source ?? '';
				break;
			}
			this.known.get(id)!.tasks.set(task.id, { nodeId: info.id, isReadOnly: mount.readonly ?? false });
			attachments.push({ id, source: mount.source ?? '', target: mount.target });
		}
		for (const { id } of attachments) this.known.get(id)?.tasks.delete(task.id);
		return missing === undefined ? { attachments } : { attachments: [], missing };
	}

	reserve(task: Task): void {
		for (const { id, source, target } of task.volumes ?? []) {
			const mount = clusterMounts(task).find((other) => (other.source ?? '') === source && other.target === target);
			const usage = { nodeId: task.nodeId ?? '', isReadOnly: mount?.readonly ?? false };
			if (mount) this.known.get(id)?.tasks.set(task.id, usage);
		}
	}

	release(task: Task): void {
		for (const { id } of task.volumes ?? []) this.known.get(id)?.tasks.delete(task.id);
	}

	isUsedOn(id: string, nodeId: string): boolean {
		return [...(this.known.get(id)?.tasks.values() ?? [])].some((usage) => usage.nodeId === nodeId);
	}
}

export function clusterMounts(task: Task): Mount[] {
	return (task.spec.container?.mounts ?? []).filter(({ type }) => type === 'CLUSTER');
}

function fits({ volume, tasks }: KnownVolume, info: NodeInfo, isReadOnly: boolean): boolean {
	if (volume.spec.availability !== 'ACTIVE') return false;
	const users = [...tasks.values()];
	const { scope = 'SINGLE_NODE', sharing = 'NONE' } = volume.spec.accessMode ?? {};
	if (scope === 'SINGLE_NODE' && users.some(({ nodeId }) => nodeId !== info.id)) return false;
	if (sharing === 'NONE' && users.length > 0) return false;
	if (sharing === 'ONE_WRITER' && !isReadOnly && users.some((user) => !user.isReadOnly)) return false;
	if (sharing === 'READ_ONLY' && !isReadOnly) return false;
	const plugin = info.node.description?.csiInfo?.find(({ pluginName }) => pluginName === volume.spec.driver?.name);
	return isInTopology(plugin?.accessibleTopology, volume.volumeInfo?.accessibleTopology);
}

/**
 * Returns true if the node matches every segment of at least one `accessible` topology, or if either side has no
 * topology.
 *
 * Source: swarmkit manager/scheduler/topology.go.
 */
export function isInTopology(node: Topology | undefined, accessible: readonly Topology[] | undefined): boolean {
	if (!node || !accessible || accessible.length === 0) return true;
	return accessible.some(({ segments }) =>
		Object.entries(segments ?? {}).every(([domain, segment]) => (node.segments?.[domain] ?? '') === segment)
	);
}
