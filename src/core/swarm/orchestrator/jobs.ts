import type { Trace } from '../../sim/trace.ts';
import { lastChangeOf } from '../causes.ts';
import type { LeaderContext } from '../component.ts';
import { constraintsOf, nodeMatches } from '../constraint.ts';
import type { Service, SwarmNode, Task } from '../objects.ts';
import type { Change, WriteTx } from '../store/store.ts';
import { isAfter, isAtMost, isBefore } from '../task-state.ts';
import { RestartSupervisor } from './restart.ts';
import { removeTasksOfService } from './service-removal.ts';
import { defaultCluster, isGlobalJob, isInvalidNode, isJob, isReplicatedJob, newTask, describeTasks } from './task.ts';
import { checkTasks } from './task-init.ts';

/** The RestartSupervisor methods that the jobs orchestrator uses. */
type Restarts = Pick<RestartSupervisor, 'restart' | 'clearServiceHistory' | 'delayStart' | 'record'>;

/**
 * Starts the orchestrator for jobs, whose tasks run to completion. It doesn't watch nodes, so a new node only gets a
 * global job's task after the next service or task event.
 *
 * Source: swarmkit manager/orchestrator/jobs/**.
 */
export function startJobsOrchestrator(
	context: LeaderContext,
	/** Tests can pass their own restart supervisor. */
	restarts: Restarts = new RestartSupervisor(context)
): void {
	const { store, scope } = context;
	// Service IDs to reconcile, deliberately not deduplicated. If two tasks fail in one transaction, the second pass
	// refills the slots that the first pass shut down. As on a real swarm, a failing job can therefore exceed its restart
	// limit. Source: swarmkit jobs/orchestrator.go, handleEvent.
	const events: string[] = [];
	let isScheduled = false;

	const tick = (): void => {
		for (const id of events.splice(0)) store.batch('job', (tx) => reconcile(context, tx, restarts, id));
	};
	const onCommit = (changes: readonly Change[]): void => {
		for (const change of changes) {
			if (change.kind === 'service' && isJob(change.object)) {
				if (change.op !== 'delete') {
					events.push(change.id);
					continue;
				}
				if (!context.era.capabilities.endsRemovedJobs) continue;
				restarts.clearServiceHistory(change.id);
				removeTasksOfService(context, change.object);
			} else if (change.kind === 'task' && change.op === 'update') {
				const { status, desiredState, serviceId = '' } = change.object;
				const ended = isAfter(status.state, 'RUNNING') && isAtMost(desiredState, 'COMPLETE');
				if (ended && isJob(store.get('service', serviceId))) events.push(serviceId);
			}
		}
		if (events.length === 0 || isScheduled) return;
		isScheduled = true;
		// Defer the tick until the current commit has finished.
		scope.after(0, () => {
			isScheduled = false;
			tick();
		});
	};

	scope.onEnd(store.watch(onCommit));
	for (const service of store.all('service')) if (isJob(service)) events.push(service.id);
	store.batch(
		'take over',
		(tx) => {
			checkTasks(context, tx, restarts, isReplicatedJob, () => undefined);
			checkTasks(context, tx, restarts, isGlobalJob, (task) => {
				if (isAfter(task.desiredState, 'COMPLETE') || !isInvalidNode(tx.get('node', task.nodeId ?? ''))) return;
				tx.update('task', { ...task, desiredState: 'SHUTDOWN' });
			});
		},
		tick
	);
}

interface Plan {
	/** Slot or node of each task to create. */
	create: { slot: number; nodeId: string }[];
	restart: Task[];
	/** Tasks from earlier iterations of the job. */
	remove: Task[];
	/** Tasks on nodes that are down or drained. */
	shutDown: Task[];
}

function reconcile(context: LeaderContext, tx: WriteTx, restarts: Restarts, id: string): string | undefined {
	const service = tx.get('service', id);
	if (!service) return undefined;
	const tasks = tx.tasksOfService(id);
	const plan = isReplicatedJob(service)
		? planReplicatedJob(service, tasks)
		: planGlobalJob(service, tasks, tx.all('node'));
	if (!plan) return undefined;
	const taskContext = { rng: context.rng, timestamp: context.sim.timestamp(), cluster: defaultCluster(tx) };
	const created = plan.create.map(({ slot, nodeId }): Task => ({
		...newTask(taskContext, service, slot, nodeId),
		jobIteration: { index: iterationOf(service) },
		desiredState: 'COMPLETE'
	}));
	const { trace } = context.sim;
	const ofService = lastChangeOf(trace, id);
	for (const task of created) {
		// The trace cause is the latest of these events: a service change, another task ending, or a node change.
		const before = isReplicatedJob(service) ? Math.max(0, ...tasks.map((other) => endOf(trace, other))) : 0;
		trace.cause = Math.max(ofService, before, lastChangeOf(trace, task.nodeId));
		tx.create('task', task);
	}
	for (const task of plan.restart) restarts.restart(tx, service, task);
	trace.cause = ofService;
	for (const task of plan.remove) tx.update('task', { ...task, desiredState: 'REMOVE' });
	for (const task of plan.shutDown) {
		trace.cause = lastChangeOf(trace, task.nodeId);
		tx.update('task', { ...task, desiredState: 'SHUTDOWN' });
	}
	return created.length > 0 ? describeTasks(created) : undefined;
}

/** Returns the trace event in which a task ended, or 0 if it hasn't ended. */
function endOf(trace: Trace, { id, status }: Task): number {
	return isAfter(status.state, 'RUNNING') ? lastChangeOf(trace, id) : 0;
}

const iterationOf = (service: Service): number => service.jobStatus?.jobIteration.index ?? 0;

/**
 * Plans a replicated job's tasks, limited by `maxConcurrent` and the remaining completions. Returns undefined if too
 * many tasks are running, because SwarmKit's unsigned arithmetic then underflows and it changes nothing.
 */
export function planReplicatedJob(service: Service, tasks: readonly Task[]): Plan | undefined {
	const { maxConcurrent = 0, totalCompletions = 0 } = service.spec.replicatedJob ?? {};
	const own = tasks.filter((task) => task.jobIteration?.index === iterationOf(service));
	const complete = own.filter((task) => task.status.state === 'COMPLETE');
	const running = own.filter((task) => task.status.state !== 'COMPLETE' && isAtMost(task.desiredState, 'COMPLETE'));
	const unsigned = (n: number): number => (n < 0 ? Infinity : n);
	const possible = unsigned(maxConcurrent - running.length);
	const allowed = unsigned(totalCompletions - complete.length - running.length);
	const count = Math.min(possible, allowed);
	if (count > totalCompletions) return undefined;

	const taken = new Set([...complete, ...running].map((task) => task.slot));
	const create: Plan['create'] = [];
	for (let slot = 0; create.length < count && slot < totalCompletions; slot++) {
		if (!taken.has(slot)) create.push({ slot, nodeId: '' });
	}
	return {
		create,
		restart: running.filter((task) => isAfter(task.status.state, 'COMPLETE')),
		remove: tasks.filter(
			(task) =>
				task.jobIteration !== undefined &&
				!own.includes(task) &&
				isAtMost(task.status.state, 'RUNNING') &&
				isBefore(task.desiredState, 'REMOVE')
		),
		shutDown: []
	};
}

/** Plans one task for each READY, ACTIVE node that meets the job's constraints. */
export function planGlobalJob(service: Service, tasks: readonly Task[], nodes: readonly SwarmNode[]): Plan {
	const constraints = constraintsOf(service.spec.task.placement?.constraints);
	const matching = nodes.filter((node) => nodeMatches(constraints, node));
	const own = tasks.filter((task) => task.jobIteration?.index === iterationOf(service));
	const wanted = own.filter((task) => isAtMost(task.desiredState, 'COMPLETE'));
	const byNode = new Map(wanted.map((task) => [task.nodeId, task]));
	const fit = matching.filter(({ spec, status }) => spec.availability === 'ACTIVE' && status.state === 'READY');
	const lost = matching.filter(isInvalidNode).flatMap((node) => byNode.get(node.id) ?? []);
	const restart = wanted.filter((task) => isAfter(task.status.state, 'COMPLETE'));
	return {
		create: fit.filter((node) => !byNode.has(node.id)).map((node) => ({ slot: 0, nodeId: node.id })),
		restart,
		remove: tasks.filter(
			(task) => task.jobIteration !== undefined && !own.includes(task) && isBefore(task.desiredState, 'REMOVE')
		),
		shutDown: lost.filter((task) => isAtMost(task.status.state, 'RUNNING'))
	};
}
