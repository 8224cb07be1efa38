import type { ServiceSummary, TaskSummary } from '../../trace-events.ts';
import type { ClusterView, SeenEvent } from '../cluster.ts';
import { isEnded, isWanted } from '../task-states.ts';
import { digestOn } from './images.ts';
import {
	append,
	endTask,
	enter,
	exit,
	reduceDetail,
	hasStarted,
	setPaused,
	start,
	unroute,
	waitOf,
	type TaskHistory,
	type Wait
} from './task-history.ts';
import { logVisit, type VisitLog } from './visit-log.ts';

/** The history behind the Rollout diagram: task lifecycles, service updates, heartbeats and request results. */
export interface Rollouts {
	/** Time of the latest event. It can be later than `ClusterView.now`, which ignores diagram-only events. */
	now: number;
	services: Map<string, ServiceHistory>;
	/** Task histories, keyed by both task ID and container ID. */
	lives: Map<string, TaskHistory>;
	/**
	 * Heartbeat timers by node ID. The leader `where` expects the next heartbeat at `due`, and marks the node down at
	 * `until`.
	 */
	heartbeats: Map<string, { where: string; due: number; until: number }>;
	/** Recent heartbeats by node ID, each with its arrival time and the interval until the next was due. */
	lastHeartbeats: Map<string, { t: number; dueMs: number }[]>;
	visits: Map<string, VisitLog>;
}

export interface ServiceHistory {
	/** Task histories, oldest first. Keyed by slot, or by node ID for a global service. */
	slots: Map<number | string, TaskHistory[]>;
	updateState: string;
	/** The current service. `before` is the service before its last spec change. */
	latest?: ServiceSummary;
	before?: ServiceSummary;
	/** One entry for each change of the update state, with the new and the previous version of the service. */
	milestones: { t: number; service: ServiceSummary; before: ServiceSummary }[];
	/** The delay and monitor timers of the service's updates. `where` is the leader that runs the timer. */
	waits: (Wait & { where: string })[];
}

const MAX_PER_SLOT = 16;
const MAX_WAITS = 200;

type EventOf<Type> = Extract<SeenEvent, { type: Type }>;

export const noRollouts = (): Rollouts => ({
	now: 0,
	services: new Map(),
	lives: new Map(),
	heartbeats: new Map(),
	lastHeartbeats: new Map(),
	visits: new Map()
});

/**
 * Applies an event to the rollout history.
 * @param before the cluster's state before the event
 */
export function reduceRollouts(rollouts: Rollouts, event: SeenEvent, before: ClusterView): void {
	const { t } = event;
	const { lives, services } = rollouts;
	rollouts.now = t;
	switch (event.type) {
		case 'life':
			return reduceLifecycleEvent(rollouts, event);
		case 'visit':
			return logVisit(rollouts.visits, event);
		case 'task.state':
		case 'task.gone':
			return reduceTask(rollouts, event, before);
		case 'container': {
			const history = lives.get(event.taskId);
			if (!history) return;
			history.container = event.id;
			lives.set(event.id, history);
			setPaused(history, event.state === 'paused', t);
			if (event.state === 'created') history.digest = digestOn(before.images, event.where, event.image);
			else if (event.state === 'running') start(history, t);
			else if (event.state === 'exited') exit(history, t, event.exitCode);
			else if (event.state === 'removed') endTask(history, t, hasStarted(history) ? 'stopped' : 'dropped');
			return;
		}
		case 'health': {
			const history = lives.get(event.taskId);
			// Ignore failed health checks of a task that's shutting down, because they're expected.
			if (!history || event.status !== 'unhealthy' || !isWanted(history.task)) return;
			history.fate = 'unhealthy';
			history.output = event.output?.value ?? '';
			return;
		}
		case 'restart': {
			const history = lives.get(event.taskId);
			if (history && event.why === 'node drained') history.isEvicted = true;
			return;
		}
		case 'store.apply':
			if (!event.leader) return;
			for (const change of event.changes) {
				// A new leader gives all tasks their service's current ports, which changes their version without a `task.state`.
				if (change.kind === 'task' && change.op === 'put') setTemplate(lives.get(change.object.id), change.object);
				if (change.kind !== 'service') continue;
				if (change.op === 'put') reduceService(serviceIn(rollouts, change.object.id), change.object, t);
				else {
					for (const slot of services.get(change.id)?.slots.values() ?? []) forget(rollouts, slot);
					services.delete(change.id);
				}
			}
			return;
		case 'node.state':
			if (event.node.state !== 'down' || event.was === 'down') return;
			for (const history of new Set(lives.values())) {
				if (history.task.nodeId !== event.node.id) continue;
				unrouteLost(history, t, () => true);
				const from = silentSince(rollouts, history);
				if (from < t) append(history.waits, waitOf('unnoticed', from, t - from));
			}
			rollouts.heartbeats.delete(event.node.id);
			return;
		case 'machine':
			for (const history of lives.values()) {
				if (history.machine !== event.where) continue;
				const container = before.machines.get(event.where)?.containers.get(history.container);
				setPaused(history, event.paused || container?.state === 'paused', t);
			}
			if (event.power === 'off') losePower(rollouts, event, before);
			if (event.power === 'off' || event.daemon === 'down') stopTimers(rollouts, event);
			return;
		case 'raft.role':
		case 'raft.stop':
			if (before.rafts.get(event.where)?.role === 'leader') stopTimers(rollouts, event);
			return;
		default:
	}
}

/**
 * Returns when a task's node went silent: the time of its power cut, or when its next heartbeat was due. For a healthy
 * node, this is in the future.
 */
export function silentSince({ heartbeats }: Rollouts, { task, end, phases }: TaskHistory): number {
	if (!isWanted(task) || isEnded(task.state)) return Infinity;
	return end?.why === 'power' ? end.t : Math.max(phases[0]!.t, heartbeats.get(task.nodeId)?.due ?? Infinity);
}

function setTemplate(history: TaskHistory | undefined, { template }: TaskSummary): void {
	if (history && template !== undefined && history.task.template !== template)
		history.task = { ...history.task, template };
}

function serviceIn({ services }: Rollouts, id: string): ServiceHistory {
	if (!services.has(id)) services.set(id, { slots: new Map(), updateState: '', milestones: [], waits: [] });
	return services.get(id)!;
}

const isPaused = ({ updateState }: ServiceHistory): boolean => updateState.endsWith('paused');

function reduceService(known: ServiceHistory, service: ServiceSummary, t: number): void {
	const { latest } = known;
	const hasNewSpec = latest !== undefined && latest.specVersion !== service.specVersion;
	if (hasNewSpec) known.before = latest;
	known.latest = service;
	// Also record a rollback during a rollback, which changes the spec but not the update state.
	const isReversed = hasNewSpec && service.updateState === 'rollback_started';
	if (isReversed || (service.updateState !== known.updateState && service.updateState !== ''))
		append(known.milestones, { t, service, before: known.before ?? service });
	known.updateState = service.updateState;
	// End a paused update's timers here. They keep running in the swarm, but have no effect.
	if (isPaused(known)) for (const wait of known.waits) wait.to = Math.min(wait.to, t);
}

function forget({ lives }: Rollouts, old: readonly TaskHistory[]): void {
	for (const { task, container } of old) for (const id of [task.id, container]) lives.delete(id);
}

function reduceTask(rollouts: Rollouts, event: EventOf<'task.state' | 'task.gone'>, cluster: ClusterView): void {
	const { task, t } = event;
	const history = rollouts.lives.get(task.id) ?? (event.type === 'task.state' && begin(rollouts, event, cluster));
	if (!history) return;
	if (task.desired === 'remove' && isWanted(history.task)) history.isSurplus = true;
	history.task = task;
	history.machine = event.node || history.machine;
	if (task.state === 'pending' && task.err !== '') history.pending = { why: task.err, to: Infinity };
	else if (history.pending) history.pending.to = Math.min(history.pending.to, t);
	// Also derive the phase from the task state, because a real swarm may not provide container events.
	if (task.state === 'running' && !hasStarted(history)) enter(history, 'started', t);
	const isOver = isEnded(task.state) || event.type === 'task.gone';
	if (!hasStarted(history) && (isOver || !isWanted(task))) endTask(history, t, 'dropped');
	else if (isOver && history.container === '') endTask(history, t, 'stopped');
	if (task.desired !== 'ready')
		for (const wait of history.waits) if (wait.kind === 'restart') wait.to = Math.min(wait.to, t);
}

function begin(rollouts: Rollouts, { task, t }: EventOf<'task.state'>, cluster: ClusterView): TaskHistory | undefined {
	if (task.serviceId === '' || !isWanted(task) || isEnded(task.state)) return undefined;
	const startsAt = cluster.startsAt.get(task.id) ?? 0;
	const history: TaskHistory = {
		task,
		machine: '',
		container: '',
		phases: [{ t, phase: 'waiting' }],
		ports: 0,
		routed: [],
		senders: [],
		checks: [],
		waits: startsAt > t ? [waitOf('restart', t, startsAt - t)] : []
	};
	const { slots } = serviceIn(rollouts, task.serviceId);
	const key = task.slot || task.nodeId;
	const slot = [...(slots.get(key) ?? []), history];
	const oldest = slot.findIndex(({ end }) => end);
	if (slot.length > MAX_PER_SLOT) forget(rollouts, slot.splice(Math.max(0, oldest), 1));
	slots.set(key, slot);
	rollouts.lives.set(task.id, history);
	return history;
}

function reduceLifecycleEvent(rollouts: Rollouts, event: EventOf<'life'>): void {
	const { t } = event;
	if (event.what === 'turn' || event.what === 'programs' || event.what === 'hanging') return;
	if (event.what === 'interfaces' || event.what === 'published') return;
	if ('taskId' in event || 'container' in event) {
		const history = rollouts.lives.get('taskId' in event ? event.taskId : event.container);
		if (history) reduceDetail(history, event, t);
		return;
	}
	const { where } = event;
	// Only the usual timeout of three intervals means that a heartbeat arrived. A new leader starts a longer timer
	// without having received one.
	if (event.what === 'heartbeat' && event.ms === 3 * event.dueMs) {
		const earlier = rollouts.lastHeartbeats.get(event.nodeId)?.filter((beat) => t - beat.t < 60_000) ?? [];
		rollouts.lastHeartbeats.set(event.nodeId, [...earlier, { t, dueMs: event.dueMs }]);
	}
	if (event.what === 'heartbeat')
		rollouts.heartbeats.set(event.nodeId, { where, due: t + event.dueMs, until: t + event.ms });
	else if (event.what === 'peer dropped') {
		for (const history of rollouts.lives.values())
			if (history.machine === event.machine) unrouteLost(history, t, (sender) => sender === where);
	} else {
		const known = rollouts.services.get(event.serviceId);
		if (!known || isPaused(known)) return;
		if (event.what === 'update over') cutShort(known.waits, where, t);
		else append(known.waits, { ...waitOf(event.what, t, event.ms), where }, MAX_WAITS);
	}
}

function cutShort(waits: ServiceHistory['waits'], where: string, t: number): void {
	for (const wait of waits) if (wait.where === where) wait.to = Math.min(wait.to, t);
}

/** Cancels a manager's update and heartbeat timers when it stops being the leader. */
function stopTimers({ services, heartbeats }: Rollouts, { where, t }: { where: string; t: number }): void {
	for (const { waits } of services.values()) cutShort(waits, where, t);
	for (const [nodeId, heartbeat] of heartbeats) if (heartbeat.where === where) heartbeats.delete(nodeId);
}

function losePower({ lives }: Rollouts, { where, t }: EventOf<'machine'>, { machines, partition }: ClusterView): void {
	const side = partition.find((names) => names.includes(where));
	const senders = [...machines.values()]
		.filter(({ power, paused, daemon, swarm }) => power === 'on' && !paused && daemon === 'up' && swarm === 'active')
		.map(({ name }) => name)
		.filter((name) => side?.includes(name) ?? true);
	for (const history of lives.values()) {
		if (history.machine === where && !history.end) {
			// Don't end a task that hasn't started yet. It can still start if its machine comes back in time.
			if (!hasStarted(history)) enter(history, 'waiting', t);
			else {
				history.senders = senders;
				endTask(history, t, 'power');
			}
		}
		unrouteLost(history, t, (sender) => sender === where);
	}
}

/**
 * Records that some machines have stopped sending requests to a powered-off task. The task leaves load balancing once
 * all of them have stopped.
 */
function unrouteLost(history: TaskHistory, t: number, hasStopped: (sender: string) => boolean): void {
	if (history.senders.length === 0) return;
	history.senders = history.senders.filter((sender) => !hasStopped(sender));
	if (history.senders.length === 0) unroute(history, t);
}
