import type { Rng } from '../../sim/rng.ts';
import { newId } from '../identity.ts';
import type { Cluster, Duration, RestartPolicy, Service, SwarmNode, Task, Timestamp } from '../objects.ts';
import { MILLISECOND } from '../objects.ts';
import type { ReadTx } from '../store/store.ts';

/** Restart delay used if the spec doesn't set one. Source: swarmkit api/defaults/service.go. */
export const DEFAULT_RESTART_DELAY_MS = 5_000;

export const isReplicated = (service: Service | undefined): boolean => service?.spec.replicated !== undefined;
export const isGlobal = (service: Service | undefined): boolean => service?.spec.global !== undefined;
export const isReplicatedJob = (service: Service | undefined): boolean => service?.spec.replicatedJob !== undefined;
export const isGlobalJob = (service: Service | undefined): boolean => service?.spec.globalJob !== undefined;
export const isJob = (service: Service | undefined): boolean => isReplicatedJob(service) || isGlobalJob(service);

/** The inputs other than the service that are needed to create a task. */
export interface TaskContext {
	rng: Rng;
	timestamp: Timestamp;
	/** Provides the default log driver. */
	cluster: Cluster | undefined;
}

/**
 * Creates a task in state NEW with desired state RUNNING. Source: swarmkit manager/orchestrator/task.go, NewTask.
 * @param nodeId the preassigned node, for global services and global jobs
 */
export function newTask({ rng, timestamp, cluster }: TaskContext, service: Service, slot: number, nodeId = ''): Task {
	const logDriver = service.spec.task.logDriver ?? cluster?.spec.taskDefaults.logDriver;
	return {
		id: newId(rng),
		// The store overwrites this metadata when it saves the task.
		meta: { version: { index: 0 }, createdAt: timestamp, updatedAt: timestamp },
		spec: service.spec.task,
		...(service.specVersion ? { specVersion: service.specVersion } : {}),
		serviceId: service.id,
		slot,
		...(nodeId === '' ? {} : { nodeId }),
		serviceAnnotations: service.spec.annotations,
		status: { state: 'NEW', timestamp, message: 'created' },
		desiredState: 'RUNNING',
		endpoint: service.spec.endpoint ? { spec: service.spec.endpoint } : {},
		...(logDriver ? { logDriver } : {})
	};
}

/** Returns the cluster object, or undefined if it hasn't been created yet. */
export function defaultCluster(tx: ReadTx): Cluster | undefined {
	const clusters = tx.byName('cluster', 'default');
	return clusters.length === 1 ? clusters[0] : undefined;
}

/**
 * Returns a task's display name, such as `web.2`, or `web.<node id>` for a global service. An explicit name takes
 * precedence.
 */
export function taskName(task: Task): string {
	if (task.annotations?.name) return task.annotations.name;
	const service = task.serviceAnnotations.name || (task.serviceId ?? task.id);
	return task.slot !== 0 || !task.nodeId || task.jobIteration ? `${service}.${task.slot}` : `${service}.${task.nodeId}`;
}

/** Describes tasks for a transaction label, such as 'web.5' or '3 tasks'. */
export function describeTasks(tasks: readonly Task[]): string {
	const only = tasks.length === 1 ? tasks[0] : undefined;
	if (!only) return `${tasks.length} tasks`;
	const service = only.serviceAnnotations.name || 'task';
	return only.slot !== 0 ? `${service}.${only.slot}` : service;
}

export function restartCondition(task: Task): RestartPolicy['condition'] {
	return task.spec.restart?.condition ?? 'ANY';
}

export function restartDelayMs(task: Task): number {
	const delay = task.spec.restart?.delay;
	return delay === undefined ? DEFAULT_RESTART_DELAY_MS : milliseconds(delay);
}

export function milliseconds(duration: Duration): number {
	return duration / MILLISECOND;
}

/**
 * Returns true if a node can't keep its tasks, because it's missing, down or drained. Paused and UNKNOWN nodes are
 * still valid.
 */
export function isInvalidNode(node: SwarmNode | undefined): boolean {
	return !node || node.status.state === 'DOWN' || node.spec.availability === 'DRAIN';
}

/**
 * Returns the time of a task's last status update in Unix milliseconds, preferring the manager's timestamp to the
 * agent's.
 */
export function statusTimeMs(task: Task): number | undefined {
	return timeMs(task.status.appliedAt ?? task.status.timestamp);
}

export function timeMs(timestamp: Timestamp | undefined): number | undefined {
	const time = timestamp ? Date.parse(timestamp) : NaN;
	return Number.isNaN(time) ? undefined : time;
}

/** Comparator that sorts tasks by status time, oldest first. Tasks without a timestamp come first. */
export function byStatusTime(a: Task, b: Task): number {
	return (statusTimeMs(a) ?? -Infinity) - (statusTimeMs(b) ?? -Infinity) || 0;
}
