import { lastChangeOf } from '../causes.ts';
import type { LeaderContext } from '../component.ts';
import type { Service, Task } from '../objects.ts';
import type { Change, WriteTx } from '../store/store.ts';
import { isAfter, isAtMost } from '../task-state.ts';
import { RestartSupervisor } from './restart.ts';
import { removeTasksOfService } from './service-removal.ts';
import { freeSlots, scaleDownOrder, type Slot } from './slot.ts';
import { defaultCluster, isInvalidNode, isReplicated, newTask, describeTasks } from './task.ts';
import { checkTasks } from './task-init.ts';
import { UpdateSupervisor } from './update.ts';

/**
 * Starts the replicated orchestrator, which maintains the desired number of tasks for each replicated service.
 *
 * Source: swarmkit manager/orchestrator/replicated/*.go.
 */
export function startReplicatedOrchestrator(context: LeaderContext): void {
	new ReplicatedOrchestrator(context).start();
}

class ReplicatedOrchestrator {
	private readonly restarts: RestartSupervisor;
	private updateSupervisor: UpdateSupervisor | undefined;
	/** The services to reconcile and the tasks to restart on the next tick. */
	private readonly services = new Set<string>();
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
		for (const service of store.all('service')) if (isReplicated(service)) this.services.add(service.id);
		store.batch(
			'take over',
			(tx) => checkTasks(this.context, tx, this.restarts, isReplicated, (task) => this.handleTaskChange(task)),
			() => this.tick()
		);
	}

	private onCommit(changes: readonly Change[]): void {
		for (const change of changes) {
			switch (change.kind) {
				case 'service':
					if (!isReplicated(change.object)) break;
					if (change.op === 'delete') this.onServiceRemoved(change.object);
					else this.services.add(change.id);
					break;
				case 'task':
					if (change.op === 'delete') this.onTaskDeleted(change.object);
					else this.handleTaskChange(change.object);
					break;
				case 'node':
					if (change.op === 'delete' || isInvalidNode(change.object)) this.restartTasksOnNode(change.id);
					break;
				default:
					break;
			}
		}
		if (this.services.size + this.tasks.size === 0 || this.isScheduled) return;
		this.isScheduled = true;
		// Defer the tick until the current commit has finished.
		this.context.scope.after(0, () => {
			this.isScheduled = false;
			this.tick();
		});
	}

	private onServiceRemoved(service: Service): void {
		this.services.delete(service.id);
		this.restarts.clearServiceHistory(service.id);
		removeTasksOfService(this.context, service);
	}

	private onTaskDeleted(task: Task): void {
		if (isAtMost(task.desiredState, 'RUNNING') && this.isReplicatedTask(task)) this.services.add(task.serviceId!);
		this.restarts.cancel(task.id);
	}

	/** Queues a task for restart if it should be running but has ended or lost its node. */
	private handleTaskChange(task: Task): void {
		if (isAfter(task.desiredState, 'RUNNING') || !this.isReplicatedTask(task)) return;
		const ended = isAfter(task.status.state, 'RUNNING');
		if (ended || (task.nodeId && isInvalidNode(this.context.store.get('node', task.nodeId)))) this.tasks.add(task.id);
	}

	private restartTasksOnNode(nodeId: string): void {
		for (const task of this.context.store.tasksOfNode(nodeId)) {
			if (isAtMost(task.desiredState, 'RUNNING') && this.isReplicatedTask(task)) this.tasks.add(task.id);
		}
	}

	private isReplicatedTask(task: Task): boolean {
		return isReplicated(this.context.store.get('service', task.serviceId ?? ''));
	}

	/**
	 * Processes the queued work. Tasks are restarted first, so that their replacements are counted when services are
	 * reconciled.
	 */
	private tick(): void {
		const { store } = this.context;
		const ids = [...this.tasks];
		const services = [...this.services];
		this.tasks.clear();
		this.services.clear();
		if (ids.length > 0) store.batch('restart', (tx) => this.restartTasks(tx, ids));
		for (const id of services) this.reconcile(id);
	}

	private restartTasks(tx: WriteTx, ids: readonly string[]): string {
		const restarted: Task[] = [];
		for (const id of ids) {
			const task = tx.get('task', id);
			const service = tx.get('service', task?.serviceId ?? '');
			if (!task || !service || !isReplicated(service) || isAfter(task.desiredState, 'RUNNING')) continue;
			this.restarts.restart(tx, service, task);
			restarted.push(task);
		}
		return `restart ${describeTasks(restarted)}`;
	}

	/** Scales a service to its desired replica count, and passes the remaining slots to the updater. */
	private reconcile(serviceId: string): void {
		const { store, rng, sim } = this.context;
		let pendingUpdate: { service: Service; slots: Slot[] } | undefined;
		store.batch(
			'service',
			(tx) => {
				const service = tx.get('service', serviceId);
				if (!service?.spec.replicated) return;
				const { trace } = sim;
				trace.cause = lastChangeOf(trace, serviceId, 'size');
				const { living, dead } = this.partitionSlots(tx, service);
				const wanted = service.spec.replicated.replicas;
				if (living.size >= wanted) {
					const all = [...living.values()];
					const order = living.size > wanted ? scaleDownOrder(all) : rng.shuffle(all);
					pendingUpdate = { service, slots: order.slice(0, wanted) };
					deleteTasks(tx, [...dead.values()].flat());
					return removeTasks(tx, order.slice(wanted).flat());
				}
				pendingUpdate = { service, slots: rng.shuffle([...living.values()]) };
				const numbers = freeSlots(new Set(living.keys()), wanted - living.size);
				const taskContext = { rng, timestamp: this.context.sim.timestamp(), cluster: defaultCluster(tx) };
				const created = numbers.map((slot) => newTask(taskContext, service, slot));
				const remade = Math.max(trace.cause, lastChangeOf(trace, serviceId, 'template'));
				for (const task of created) {
					// Refilling a dead slot may be caused by a template change as well as by scaling.
					trace.because(dead.has(task.slot) ? remade : trace.cause, () => tx.create('task', task));
				}
				// Keep the dead tasks of reused slots as task history.
				for (const slot of numbers) dead.delete(slot);
				deleteTasks(tx, [...dead.values()].flat());
				return created.length === 1 ? `task ${describeTasks(created)}` : describeTasks(created);
			},
			// Start the update after the commit. The slots were shuffled above to imitate Go's map iteration order.
			(error) => {
				if (!error && pendingUpdate) this.updates.update(pendingUpdate.service, pendingUpdate.slots);
			}
		);
	}

	private partitionSlots(tx: WriteTx, service: Service): { living: Map<number, Slot>; dead: Map<number, Slot> } {
		const living = new Map<number, Slot>();
		const dead = new Map<number, Slot>();
		for (const [number, slot] of Map.groupBy(tx.tasksOfService(service.id), (task) => task.slot)) {
			const updatable = this.restarts.updatableTasks(slot, service);
			if (updatable.length > 0) living.set(number, updatable);
			else dead.set(number, slot);
		}
		return { living, dead };
	}
}

function deleteTasks(tx: WriteTx, tasks: readonly Task[]): void {
	for (const task of tasks) tx.delete('task', task.id);
}

/** Marks tasks for removal. Their nodes shut them down, and then the task reaper deletes them. */
function removeTasks(tx: WriteTx, tasks: readonly Task[]): string | undefined {
	for (const task of tasks) {
		if (isAtMost(task.desiredState, 'REMOVE')) tx.update('task', { ...task, desiredState: 'REMOVE' });
	}
	return tasks.length > 0 ? `remove ${describeTasks(tasks)}` : undefined;
}
