import { lastChangeOf } from '../causes.ts';
import type { LeaderContext } from '../component.ts';
import { constraintsOf, nodeMatches } from '../constraint.ts';
import type { Service, SwarmNode, Task } from '../objects.ts';
import type { Change, WriteTx } from '../store/store.ts';
import { isAfter, isBefore } from '../task-state.ts';
import { isTaskDirty } from './dirty.ts';
import { RestartSupervisor } from './restart.ts';
import { removeTasksOfService } from './service-removal.ts';
import type { Slot } from './slot.ts';
import { defaultCluster, isGlobal, isInvalidNode, newTask, describeTasks } from './task.ts';
import { checkTasks } from './task-init.ts';
import { UpdateSupervisor } from './update.ts';

/**
 * Starts the global orchestrator. For each global service, it keeps one task on every available node that meets the
 * constraints.
 *
 * Source: swarmkit manager/orchestrator/global/global.go.
 */
export function startGlobalOrchestrator(context: LeaderContext): void {
	new GlobalOrchestrator(context).start();
}

class GlobalOrchestrator {
	private readonly restarts: RestartSupervisor;
	private updateSupervisor: UpdateSupervisor | undefined;
	/** IDs of the objects to reconcile on the next tick, in order of arrival. */
	private readonly services = new Set<string>();
	private readonly nodes = new Set<string>();
	private readonly deletedNodes = new Set<string>();
	private readonly tasks = new Set<string>();
	private isScheduled = false;

	constructor(private readonly context: LeaderContext) {
		this.restarts = new RestartSupervisor(context);
	}

	private get updates(): UpdateSupervisor {
		return (this.updateSupervisor ??= new UpdateSupervisor(this.context, this.restarts));
	}

	start(): void {
		const { store, scope } = this.context;
		scope.onEnd(store.watch((changes) => this.onCommit(changes)));
		for (const service of store.all('service')) if (isGlobal(service)) this.services.add(service.id);
		store.batch(
			'take over',
			(tx) => {
				checkTasks(this.context, tx, this.restarts, isGlobal, (task) => {
					if (isAfter(task.desiredState, 'RUNNING')) return;
					if (isInvalidNode(tx.get('node', task.nodeId ?? ''))) this.shutDown(tx, [task]);
					else if (isAfter(task.status.state, 'RUNNING')) this.tasks.add(task.id);
				});
			},
			() => this.tick()
		);
	}

	private onCommit(changes: readonly Change[]): void {
		for (const change of changes) {
			switch (change.kind) {
				case 'service':
					if (!isGlobal(change.object)) break;
					if (change.op === 'delete') {
						this.services.delete(change.id);
						this.restarts.clearServiceHistory(change.id);
						removeTasksOfService(this.context, change.object);
					} else {
						this.services.add(change.id);
					}
					break;
				case 'node':
					(change.op === 'delete' ? this.deletedNodes : this.nodes).add(change.id);
					break;
				case 'task': {
					if (change.op !== 'update') break;
					const { desiredState, status, serviceId = '' } = change.object;
					const ended = isAfter(status.state, 'RUNNING') && !isAfter(desiredState, 'RUNNING');
					if (ended && isGlobal(this.context.store.get('service', serviceId))) this.tasks.add(change.id);
					break;
				}
				default:
					break;
			}
		}
		if (this.services.size + this.nodes.size + this.deletedNodes.size + this.tasks.size === 0 || this.isScheduled)
			return;
		this.isScheduled = true;
		// Defer the tick until the current commit has finished.
		this.context.scope.after(0, () => {
			this.isScheduled = false;
			this.tick();
		});
	}

	private tick(): void {
		const { store } = this.context;
		const take = (set: Set<string>): string[] => {
			const ids = [...set];
			set.clear();
			return ids;
		};
		const tasks = take(this.tasks);
		if (tasks.length > 0) store.batch('restart', (tx) => this.restartTasks(tx, tasks));
		for (const id of take(this.deletedNodes)) store.batch('node gone', (tx) => this.deleteTasksOf(tx, id));
		for (const id of take(this.nodes)) store.batch('node', (tx) => this.reconcileNode(tx, id));
		for (const id of take(this.services)) this.reconcileService(id);
	}

	private restartTasks(tx: WriteTx, ids: readonly string[]): string {
		const restarted: Task[] = [];
		for (const id of ids) {
			const task = tx.get('task', id);
			const service = tx.get('service', task?.serviceId ?? '');
			const node = tx.get('node', task?.nodeId ?? '');
			if (!task || !service || !isGlobal(service) || isAfter(task.desiredState, 'RUNNING')) continue;
			if (!node || isInvalidNode(node)) continue;
			restarted.push(task);
			if (node.spec.availability === 'PAUSE' || !matches(service, node)) this.shutDown(tx, [task]);
			else this.restarts.restart(tx, service, task);
		}
		return `restart ${describeTasks(restarted)}`;
	}

	private deleteTasksOf(tx: WriteTx, nodeId: string): void {
		const { trace } = this.context.sim;
		trace.cause = lastChangeOf(trace, nodeId);
		for (const task of tx.tasksOfNode(nodeId)) {
			if (isGlobal(tx.get('service', task.serviceId ?? ''))) tx.delete('task', task.id);
		}
	}

	/** Creates a task on each eligible node that lacks one, and passes the existing tasks to the updater. */
	private reconcileService(serviceId: string): void {
		let pendingUpdate: { service: Service; slots: Slot[] } | undefined;
		this.context.store.batch(
			'service',
			(tx) => {
				const service = tx.get('service', serviceId);
				if (!service || !isGlobal(service)) return;
				const byNode = this.updatableByNode(tx.tasksOfService(service.id), service);
				const slots: Slot[] = [];
				const created: Task[] = [];
				for (const node of this.context.rng.shuffle(tx.all('node'))) {
					if (isInvalidNode(node)) continue;
					const tasks = byNode.get(node.id) ?? [];
					byNode.delete(node.id);
					if (!matches(service, node)) this.shutDown(tx, tasks);
					else if (node.spec.availability === 'PAUSE') continue;
					else if (tasks.length === 0) created.push(this.addTask(tx, service, node));
					else slots.push(tasks);
				}
				// The remaining tasks are on nodes that are drained, down or removed.
				for (const tasks of byNode.values()) this.shutDown(tx, tasks);
				if (slots.length > 0) pendingUpdate = { service, slots };
				return created.length > 0 ? describeTasks(created) : undefined;
			},
			(error) => {
				if (!error && pendingUpdate) this.updates.update(pendingUpdate.service, pendingUpdate.slots);
			}
		);
	}

	/**
	 * Reconciles all global services on one node. Outdated tasks are replaced directly, bypassing the updater, so that a
	 * rolling update in progress isn't disturbed.
	 */
	private reconcileNode(tx: WriteTx, nodeId: string): string | undefined {
		const node = tx.get('node', nodeId);
		if (!node) return undefined;
		const tasks = tx.tasksOfNode(node.id).filter((task) => isGlobal(tx.get('service', task.serviceId ?? '')));
		if (isInvalidNode(node)) {
			this.shutDown(tx, tasks);
			return undefined;
		}
		if (node.spec.availability === 'PAUSE') return undefined;
		const created: Task[] = [];
		for (const service of tx.all('service')) {
			if (!isGlobal(service) || !matches(service, node)) continue;
			const own = tasks.filter((task) => task.serviceId === service.id);
			const living = this.restarts.updatableTasks(own, service);
			const dirty = living.filter((task) => isTaskDirty(service, task, node));
			const clean = living.filter((task) => !dirty.includes(task));
			if (clean.length === 0) created.push(this.addTask(tx, service, node));
			this.shutDown(tx, [...dirty, ...clean.slice(1)]);
		}
		return created.length > 0 ? describeTasks(created) : undefined;
	}

	private updatableByNode(tasks: readonly Task[], service: Service): Map<string, Slot> {
		const living = new Map<string, Slot>();
		for (const [nodeId, slot] of Map.groupBy(tasks, (task) => task.nodeId ?? '')) {
			const updatable = this.restarts.updatableTasks(slot, service);
			if (updatable.length > 0) living.set(nodeId, updatable);
		}
		return living;
	}

	private addTask(tx: WriteTx, service: Service, node: SwarmNode): Task {
		const { rng, sim } = this.context;
		const taskContext = { rng, timestamp: sim.timestamp(), cluster: defaultCluster(tx) };
		const task = newTask(taskContext, service, 0, node.id);
		const { trace } = sim;
		trace.because(this.lastChange(service.id, node.id), () => tx.create('task', task));
		return task;
	}

	private shutDown(tx: WriteTx, tasks: readonly Task[]): void {
		const { trace } = this.context.sim;
		for (const { id, serviceId, nodeId } of tasks) {
			const task = tx.get('task', id);
			if (!task || !isBefore(task.desiredState, 'SHUTDOWN')) continue;
			const isLost = isInvalidNode(tx.get('node', nodeId ?? ''));
			const cause = isLost ? lastChangeOf(trace, nodeId, 'loss') : this.lastChange(serviceId, nodeId);
			trace.because(cause, () => tx.update('task', { ...task, desiredState: 'SHUTDOWN' }));
		}
	}

	/** Returns the trace event that most recently changed either the service's template or the node. */
	private lastChange(serviceId: string | undefined, nodeId: string | undefined): number {
		const { trace } = this.context.sim;
		return Math.max(lastChangeOf(trace, serviceId, 'template'), lastChangeOf(trace, nodeId));
	}
}

function matches(service: Service, node: SwarmNode): boolean {
	return nodeMatches(constraintsOf(service.spec.task.placement?.constraints), node);
}
