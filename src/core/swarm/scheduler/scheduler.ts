import { JsonOmitted } from '../../sim/json-omitted.ts';
import type { Timer } from '../../sim/sim.ts';
import type { NodeFinding } from '../../trace-events.ts';
import { lastChangeOf } from '../causes.ts';
import type { LeaderContext } from '../component.ts';
import type { SwarmNode, Task, Volume } from '../objects.ts';
import { describeTasks, taskName } from '../orchestrator/task.ts';
import type { Change, WriteTx } from '../store/store.ts';
import { isAfter, isAtLeast, isBefore } from '../task-state.ts';
import { findingOf } from './findings.ts';
import { isScheduled, NodeInfo } from './nodes.ts';
import { Pipeline } from './pipeline.ts';
import { scheduleTaskGroup, type SchedulingDecision } from './spread.ts';
import { VolumeSet } from './volumes.ts';

/** Debounce delay between the last commit and a scheduling pass. */
const DEBOUNCE_MS = 50;
/** Maximum time that continuous commits can postpone a scheduling pass. */
const DEBOUNCE_LIMIT_MS = 1_000;

/**
 * Starts the scheduler, which assigns each PENDING task to a node or records why no node is suitable.
 *
 * Source: swarmkit manager/scheduler/scheduler.go.
 */
export function startScheduler(context: LeaderContext): void {
	new Scheduler(context).start();
}

class Scheduler {
	private readonly nodes = new Map<string, NodeInfo>();
	/** The latest version of each task whose state is between PENDING and RUNNING. */
	private readonly tasks = new Map<string, Task>();
	private readonly unassigned = new Set<string>();
	/**
	 * Tasks that were created with a node, as for global services. The scheduler only checks that the node is suitable.
	 */
	private readonly preassigned = new Set<string>();
	private readonly pendingPreassigned = new Set<string>();
	/** The refusals that the trace last reported for each pending task, as JSON. */
	private readonly reported = new Map<string, string>();
	private cachedVolumes: VolumeSet | undefined;
	private cachedPipeline: Pipeline | undefined;
	private tickNeeded = false;
	private debounce: { timer: Timer; startedMs: number } | undefined;

	constructor(private readonly context: LeaderContext) {}

	private get volumes(): VolumeSet {
		return (this.cachedVolumes ??= new VolumeSet());
	}

	private get pipeline(): Pipeline {
		const { store } = this.context;
		return (this.cachedPipeline ??= new Pipeline((id) => store.get('network', id), this.volumes));
	}

	start(): void {
		const { store, scope } = this.context;
		for (const node of store.all('node')) this.nodes.set(node.id, new NodeInfo(node));
		for (const volume of store.all('volume')) this.volumes.addOrUpdate(volume);
		for (const task of store.all('task')) this.addTask(task);
		scope.onEnd(store.watch((changes) => this.onCommit(changes)));
		this.tickNeeded = true;
		this.schedule();
	}

	private addTask(task: Task): void {
		if (!isScheduled(task)) return;
		if (task.status.state === 'PENDING' && isAfter(task.desiredState, 'COMPLETE')) return;
		this.tasks.set(task.id, task);
		if (!task.nodeId) {
			this.unassigned.add(task.id);
		} else if (task.status.state === 'PENDING') {
			this.preassigned.add(task.id);
			this.pendingPreassigned.add(task.id);
		} else {
			this.volumes.reserve(task);
			this.nodes.get(task.nodeId)?.addTask(task);
		}
	}

	private onCommit(changes: readonly Change[]): void {
		for (const change of changes) {
			if (change.kind === 'task') this.onTask(change.op, change.object);
			else if (change.kind === 'node') this.onNode(change.op, change.object);
			else if (change.kind === 'volume') this.onVolume(change.op, change.object);
		}
		const { sim, scope } = this.context;
		if (this.debounce) {
			this.debounce.timer.cancel();
			if (sim.now - this.debounce.startedMs > DEBOUNCE_LIMIT_MS) {
				this.debounce = undefined;
				// Defer scheduling until the current commit has finished.
				scope.after(0, () => this.schedule());
				return;
			}
		} else if (!this.tickNeeded && this.pendingPreassigned.size === 0) {
			return;
		}
		const startedMs = this.debounce?.startedMs ?? sim.now;
		const timer = scope.after(DEBOUNCE_MS, () => {
			this.debounce = undefined;
			this.schedule();
		});
		this.debounce = { timer, startedMs };
	}

	private onNode(op: Change['op'], node: SwarmNode): void {
		if (op === 'delete') {
			this.nodes.delete(node.id);
			return;
		}
		const info = this.nodes.get(node.id);
		if (info) info.update(node);
		else this.nodes.set(node.id, new NodeInfo(node));
		this.tickNeeded = true;
	}

	private onVolume(op: Change['op'], volume: Volume): void {
		if (op === 'delete') this.volumes.remove(volume.id);
		else if (op === 'update' && this.volumes.addOrUpdate(volume)) this.tickNeeded = true;
	}

	private onTask(op: Change['op'], task: Task): void {
		if (op === 'delete') {
			if (this.removeTask(task)) this.tickNeeded = true;
			return;
		}
		if (isBefore(task.status.state, 'PENDING')) return;
		const known = this.tasks.get(task.id);
		if (isAfter(task.status.state, 'RUNNING')) {
			if (!known) return;
			const failed = task.status.state === 'FAILED' || task.status.state === 'REJECTED';
			if (failed && !this.preassigned.has(task.id)) {
				this.nodes.get(task.nodeId ?? '')?.taskFailed(task, this.context.sim.now);
			}
			this.removeTask(known);
			this.tickNeeded = true;
			return;
		}
		if (!task.nodeId) {
			this.tasks.set(task.id, task);
			this.unassigned.add(task.id);
			this.tickNeeded = true;
			return;
		}
		this.tasks.set(task.id, task);
		if (task.status.state === 'PENDING') {
			this.preassigned.add(task.id);
			this.pendingPreassigned.add(task.id);
			return;
		}
		this.nodes.get(task.nodeId)?.addTask(task);
	}

	/** Stops tracking a task. Returns true if it was removed from a node. */
	private removeTask(task: Task): boolean {
		this.tasks.delete(task.id);
		this.reported.delete(task.id);
		this.unassigned.delete(task.id);
		this.preassigned.delete(task.id);
		this.pendingPreassigned.delete(task.id);
		this.volumes.release(task);
		return this.nodes.get(task.nodeId ?? '')?.removeTask(task.id) ?? false;
	}

	private schedule(): void {
		const { store } = this.context;
		if (this.pendingPreassigned.size > 0) store.batch('assign', (tx) => this.confirmPreassigned(tx));
		if (!this.tickNeeded) return;
		this.tickNeeded = false;
		store.batch('assign', (tx) => this.tick(tx));
		if (store.all('volume').length > 0) store.update('free volumes', (tx) => this.freeVolumes(tx));
	}

	private confirmPreassigned(tx: WriteTx): string {
		const written: Task[] = [];
		for (const id of [...this.pendingPreassigned]) {
			const task = tx.get('task', id);
			const info = this.nodes.get(task?.nodeId ?? '');
			if (!task || !info || task.status.state !== 'PENDING') {
				// Drop tasks that are no longer pending. Keep those whose node is unknown, because it may still appear.
				if (!task || task.status.state !== 'PENDING') this.pendingPreassigned.delete(id);
				continue;
			}
			this.pipeline.setTask(task);
			const finding = findingOf(info, task, this.pipeline, this.context.sim.now);
			if (!this.pipeline.process(info)) {
				this.setPendingReason(tx, task, this.pipeline.explain(), [finding]);
				this.reportRetry([task], [finding]);
				continue;
			}
			const chosen = this.volumes.choose(task, info);
			if (chosen.missing !== undefined) {
				const err = `cannot find volume to satisfy mount with source ${chosen.missing}`;
				this.setPendingReason(tx, task, err, [{ ...finding, refusal: { filter: 'volume' } }]);
				continue;
			}
			const generic = info.genericFor(task);
			const assigned: Task = {
				...task,
				...(generic.length > 0 ? { assignedGenericResources: generic } : {}),
				...(chosen.attachments.length > 0 ? { volumes: chosen.attachments } : {}),
				status: {
					state: 'ASSIGNED',
					timestamp: this.context.sim.timestamp(),
					message: 'scheduler confirmed task can run on preassigned node'
				}
			};
			info.addTask(assigned);
			this.volumes.reserve(assigned);
			this.pendingPreassigned.delete(id);
			this.assign(tx, {
				task: assigned,
				info,
				why: 'one task of a global service on every node',
				choice: { kind: 'global', service: task.serviceAnnotations.name, nodeId: info.id, equal: 1, nodes: [finding] }
			});
			written.push(assigned);
		}
		return `assign ${describeTasks(written)}`;
	}

	private tick(tx: WriteTx): string {
		const groups = new Map<string, Task[]>();
		for (const id of [...this.unassigned]) {
			this.unassigned.delete(id);
			const task = tx.get('task', id);
			if (!task || task.nodeId || task.status.state !== 'PENDING') continue;
			// Tasks without a spec version are placed one by one, after the groups.
			const key = task.specVersion ? `${task.serviceId ?? ''} ${task.specVersion.index}` : `~${id}`;
			const group = groups.get(key);
			if (group) group.push(task);
			else groups.set(key, [task]);
		}
		const { sim, rng } = this.context;
		const written: Task[] = [];
		const keys = rng.shuffle([...groups.keys()]).sort((a, b) => Number(a.startsWith('~')) - Number(b.startsWith('~')));
		for (const key of keys) {
			const { placed, left, findings } = scheduleTaskGroup(groups.get(key)!, {
				nodes: [...this.nodes.values()],
				pipeline: this.pipeline,
				rng,
				nowMs: sim.now,
				timestamp: sim.timestamp()
			});
			const explanation = left.length > 0 ? this.pipeline.explain() : '';
			for (const decision of placed) {
				this.assign(tx, decision);
				written.push(decision.task);
			}
			for (const task of left) this.noSuitableNode(tx, task, explanation, findings);
			this.reportRetry(left, findings);
		}
		return written.length > 0 ? `assign ${describeTasks(written)}` : 'no node';
	}

	private assign(tx: WriteTx, { task, info, why, choice }: Omit<SchedulingDecision, 'old'>): void {
		const { sim, where } = this.context;
		const { trace } = sim;
		trace.cause = this.assignmentCause(tx.get('task', task.id), info);
		trace.cause = trace.emit({
			type: 'scheduler.assign',
			where,
			taskId: task.id,
			task: taskName(task),
			node: info.name,
			why,
			choice: new JsonOmitted(choice)
		});
		this.tasks.set(task.id, task);
		tx.update('task', task);
		this.publish(tx, task);
	}

	/**
	 * Returns the trace cause of an assignment. This is the task's last change or, if it had to wait, the change that
	 * made the node suitable.
	 */
	private assignmentCause(task: Task | undefined, info: NodeInfo): number {
		const { trace } = this.context.sim;
		const own = lastChangeOf(trace, task?.id);
		const err = task?.status.err ?? '';
		if (err === '') return own;
		// Another task's removal only counts if this task was waiting for resources, a port or the replica limit.
		const freedBy = /resources|port|max replicas/.test(err) ? lastChangeOf(trace, info.lastRemovedTask) : 0;
		return Math.max(own, lastChangeOf(trace, info.id), freedBy);
	}

	/** Marks the task's cluster volumes for publishing on its node. */
	private publish(tx: WriteTx, task: Task): void {
		for (const { id } of task.volumes ?? []) {
			const volume = tx.get('volume', id);
			if (!volume || volume.publishStatus?.some(({ nodeId }) => nodeId === task.nodeId)) continue;
			const published = { nodeId: task.nodeId!, state: 'PENDING_PUBLISH' as const };
			tx.update('volume', { ...volume, publishStatus: [...(volume.publishStatus ?? []), published] });
		}
	}

	/** Marks cluster volumes for unpublishing on nodes where no task uses them any more. */
	private freeVolumes(tx: WriteTx): void {
		for (const volume of tx.all('volume')) {
			const isFree = (nodeId: string): boolean => !this.volumes.isUsedOn(volume.id, nodeId);
			const statuses = volume.publishStatus ?? [];
			if (!statuses.some(({ state, nodeId }) => state === 'PUBLISHED' && isFree(nodeId))) continue;
			tx.update('volume', {
				...volume,
				publishStatus: statuses.map((status) =>
					status.state === 'PUBLISHED' && isFree(status.nodeId)
						? { ...status, state: 'PENDING_NODE_UNPUBLISH' as const }
						: status
				)
			});
		}
	}

	private noSuitableNode(tx: WriteTx, task: Task, explanation: string, findings: readonly NodeFinding[]): void {
		const service = tx.get('service', task.serviceId ?? '');
		if (!service) return;
		if ((service.specVersion?.index ?? 0) > (task.specVersion?.index ?? Infinity)) {
			// Don't retry a task with an outdated spec. If it's being shut down, mark it as SHUTDOWN now.
			if (isAtLeast(task.desiredState, 'SHUTDOWN')) {
				const { err: _, ...status } = task.status;
				const { trace } = this.context.sim;
				trace.cause = lastChangeOf(trace, task.id);
				tx.update('task', {
					...task,
					status: { ...status, timestamp: this.context.sim.timestamp(), state: 'SHUTDOWN' }
				});
			}
			return;
		}
		this.unassigned.add(task.id);
		this.setPendingReason(
			tx,
			task,
			explanation === '' ? 'no suitable node' : `no suitable node (${explanation})`,
			findings
		);
	}

	/** Records why a task can't be scheduled, unless the reason is unchanged. */
	private setPendingReason(tx: WriteTx, task: Task, err: string, findings: readonly NodeFinding[]): void {
		if (task.status.err === err) return;
		this.reported.set(task.id, refusalsKey(findings));
		const { sim, where } = this.context;
		const { trace } = sim;
		const ids = task.status.err ? [task.id, ...this.nodes.keys()] : [task.id];
		trace.cause = Math.max(...ids.map((id) => lastChangeOf(trace, id)));
		trace.cause = trace.emit({
			type: 'scheduler.wait',
			where,
			taskId: task.id,
			task: taskName(task),
			err,
			nodes: new JsonOmitted(findings)
		});
		tx.update('task', { ...task, status: { ...task.status, timestamp: sim.timestamp(), err } });
	}

	/** Reports the findings for pending tasks, unless the trace already has the same refusals for them. */
	private reportRetry(tasks: readonly Task[], nodes: readonly NodeFinding[]): void {
		if (tasks.length === 0) return;
		const { sim, where } = this.context;
		const key = refusalsKey(nodes);
		const taskIds = tasks.map(({ id }) => id).filter((id) => this.reported.get(id) !== key);
		for (const id of taskIds) this.reported.set(id, key);
		if (taskIds.length > 0) sim.trace.emit({ type: 'scheduler.retry', where, taskIds, nodes });
	}
}

const refusalsKey = (nodes: readonly NodeFinding[]): string =>
	JSON.stringify(nodes.map(({ nodeId, refusal, others }) => [nodeId, refusal, others]));
