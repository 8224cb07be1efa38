import type { GenericResource, PortConfig, Resources, SwarmNode, Task } from '../objects.ts';
import { isAfter, isAtMost } from '../task-state.ts';
import { claim, consume, reclaim } from './generic-resources.ts';
import { machineOf } from '../machine-name.ts';

/** Nodes with this many task failures within FAILURE_WINDOW_MS are chosen last. */
export const MAX_FAILURES = 5;
export const FAILURE_WINDOW_MS = 5 * 60_000;

/**
 * The scheduler's in-memory state for one node. A task counts as active while its desired state is at most COMPLETE. It
 * holds its reservations and host ports until it has actually stopped or is deleted.
 *
 * Source: swarmkit manager/scheduler/nodeinfo.go.
 */
export class NodeInfo {
	readonly tasks = new Map<string, Task>();
	activeTasks = 0;
	/** ID of the task most recently removed from this node. */
	lastRemovedTask = '';
	private readonly activeByService = new Map<string, number>();
	available: { nanoCpus: number; memoryBytes: number; generic: GenericResource[] };
	private readonly usedHostPorts = new Set<string>();
	/** Failure times in virtual milliseconds, keyed by service ID and spec version. */
	private readonly failures = new Map<string, number[]>();

	constructor(public node: SwarmNode) {
		this.available = total(node);
	}

	get id(): string {
		return this.node.id;
	}

	/** The node's machine name, as used in the trace. */
	get name(): string {
		return machineOf(this.node) ?? this.node.id;
	}

	/** Replaces the node object and recomputes its available resources. */
	update(node: SwarmNode): void {
		this.node = node;
		this.available = total(node);
		if (!node.description?.resources) return;
		for (const task of this.tasks.values()) {
			const reserved = reservationsOf(task);
			this.available.nanoCpus -= reserved.nanoCpus ?? 0;
			this.available.memoryBytes -= reserved.memoryBytes ?? 0;
			this.available.generic = consume(this.available.generic, task.assignedGenericResources ?? []);
		}
	}

	activeTasksOf(serviceId: string | undefined): number {
		return this.activeByService.get(serviceId ?? '') ?? 0;
	}

	/** Adds a task to the node. If it's already there, only updates whether it counts as active. */
	addTask(task: Task): void {
		const old = this.tasks.get(task.id);
		if (old) {
			if (isActive(old) === isActive(task)) return;
			this.tasks.set(task.id, task);
			this.count(task.serviceId, isActive(task) ? 1 : -1);
			return;
		}
		this.tasks.set(task.id, task);
		const reserved = reservationsOf(task);
		this.available.nanoCpus -= reserved.nanoCpus ?? 0;
		this.available.memoryBytes -= reserved.memoryBytes ?? 0;
		this.available.generic = consume(this.available.generic, task.assignedGenericResources ?? []);
		for (const port of hostPorts(task)) this.usedHostPorts.add(portKey(port));
		if (isActive(task)) this.count(task.serviceId, 1);
	}

	/** Removes a task and releases its resources. Returns false if it wasn't on this node. */
	removeTask(id: string): boolean {
		const task = this.tasks.get(id);
		if (!task) return false;
		this.tasks.delete(id);
		this.lastRemovedTask = id;
		if (isActive(task)) this.count(task.serviceId, -1);
		for (const port of hostPorts(task)) this.usedHostPorts.delete(portKey(port));
		const reserved = reservationsOf(task);
		this.available.nanoCpus += reserved.nanoCpus ?? 0;
		this.available.memoryBytes += reserved.memoryBytes ?? 0;
		const generic = this.node.description?.resources?.generic;
		if (generic) {
			this.available.generic = reclaim(this.available.generic, task.assignedGenericResources ?? [], generic);
		}
		return true;
	}

	/** Returns the generic resources that would be assigned to a task, without reserving them. */
	genericFor(task: Task): GenericResource[] {
		return claim(this.available.generic, reservationsOf(task).generic ?? []).assigned;
	}

	hasHostPort(port: PortConfig): boolean {
		return this.usedHostPorts.has(portKey(port));
	}

	taskFailed(task: Task, nowMs: number): void {
		const recent = (this.failures.get(versionKey(task)) ?? []).filter((time) => nowMs - time < FAILURE_WINDOW_MS);
		this.failures.set(versionKey(task), [...recent, nowMs]);
	}

	recentFailures(task: Task, nowMs: number): number {
		if (this.failures.size === 0) return 0;
		const times = this.failures.get(versionKey(task)) ?? [];
		return times.filter((time) => nowMs - time <= FAILURE_WINDOW_MS).length;
	}

	private count(serviceId: string | undefined, by: 1 | -1): void {
		this.activeTasks += by;
		this.activeByService.set(serviceId ?? '', this.activeTasksOf(serviceId) + by);
	}
}

export function reservationsOf(task: Task): Resources {
	return task.spec.resources?.reservations ?? {};
}

/** Returns a task's fixed host-mode ports. Dynamic ports are excluded, because the engine picks free ones. */
export function hostPorts(task: Task): PortConfig[] {
	return (task.endpoint?.ports ?? []).filter((port) => port.publishMode === 'HOST' && (port.publishedPort ?? 0) !== 0);
}

/** Returns the key for counting a task's failures. It includes the spec version, so an update resets the count. */
function versionKey(task: Task): string {
	return `${task.serviceId ?? ''} ${task.specVersion?.index ?? 0}`;
}

function portKey(port: PortConfig): string {
	return `${port.protocol} ${port.publishedPort ?? 0}`;
}

function isActive(task: Task): boolean {
	return isAtMost(task.desiredState, 'COMPLETE');
}

function total(node: SwarmNode): NodeInfo['available'] {
	const resources = node.description?.resources;
	return {
		nanoCpus: resources?.nanoCpus ?? 0,
		memoryBytes: resources?.memoryBytes ?? 0,
		generic: [...(resources?.generic ?? [])]
	};
}

/** Returns true if the task's state is between PENDING and RUNNING, the range that the scheduler tracks. */
export function isScheduled(task: Task): boolean {
	return !isAfter('PENDING', task.status.state) && isAtMost(task.status.state, 'RUNNING');
}
