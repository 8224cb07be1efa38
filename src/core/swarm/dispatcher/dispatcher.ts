import { Deferred, type Process } from '../../sim/process.ts';
import type { Timer } from '../../sim/sim.ts';
import type { MessageInfo } from '../../sim/net/rpc.ts';
import { NetError } from '../../sim/net/connection.ts';
import { publicKeyOf, tlsInfoOf } from '../ca/tls-info.ts';
import { lastChangeOf } from '../causes.ts';
import type { LeaderContext } from '../component.ts';
import { newId } from '../identity.ts';
import type { NodeDescription, NodeState, SwarmNode, TaskStatus } from '../objects.ts';
import { describeTasks } from '../orchestrator/task.ts';
import type { Change, WriteTx } from '../store/store.ts';
import type { SubscriptionMessage } from '../logbroker/protocol.ts';
import { SwarmError } from '../swarm.ts';
import { isAtLeast, isBefore, isAtMost } from '../task-state.ts';
import { equalIgnoringStatus, nextAssignments, type SentAssignments } from './assignments.ts';
import type {
	AgentPush,
	HeartbeatRequest,
	ManagerAddress,
	SessionRequest,
	TaskStatusUpdate,
	StatusRequest
} from './protocol.ts';
import { machineOf } from '../machine-name.ts';

const BATCH_MS = 100;
/** Debounce delay before changed assignments are sent to an agent. */
const ASSIGNMENT_WAIT_MS = 100;
/** Number of pending changes at which assignments are sent without further delay. */
const ASSIGNMENT_CHANGES_MAX = 100;
const HEARTBEAT_EPSILON_MS = 500;
const GRACE_MULTIPLIER = 3;
const UNKNOWN_GRACE_MULTIPLIER = 6;
const ORPHAN_AFTER_MS = 24 * 3600_000;
const REGISTRATIONS_MAX = 3;
const REGISTRATIONS_WITHIN_MS = 8000;
/** Maximum number of changes per transaction. Source: swarmkit store/memory.go, MaxChangesPerTransaction. */
const CHANGES_MAX = 200;

const MOVED_TO_UNKNOWN = 'Node moved to "unknown" state due to leadership change in cluster';
const FAILURE = 'heartbeat failure';
const FAILURE_UNKNOWN = 'heartbeat failure for node in "unknown" state';

export interface DispatcherOptions {
	/** The leader's node ID, recorded as `appliedBy` in task statuses. */
	nodeId: string;
	managers(): ManagerAddress[];
	/** Called when a node's session opens or closes. */
	onSession(nodeId: string, isOpen: boolean): void;
	/**
	 * Returns true if an agent's connection is intact. Docker 20.10.24 detects a silently broken connection within about
	 * a second.
	 */
	isConnected(via: string, machine: string): boolean;
	/** These two methods return the trace event that made a machine unreachable, or reachable again. */
	unreachableCause(machine: string): number;
	reachableCause(machine: string): number;
	/**
	 * Sends a message on an agent's session stream.
	 * @throws NetError
	 */
	push(via: string, to: string, push: AgentPush, note: MessageInfo): Process<void>;
}

interface Session {
	nodeId: string;
	sessionId: string;
	request: SessionRequest;
	closed: Deferred<void>;
	sent: SentAssignments;
	isComplete: boolean;
	/** Messages waiting to be sent, each with the trace event that caused it. */
	outbox: { push: AgentPush; cause: number }[];
	isPushing: boolean;
	/** Debounce timer for assignment updates. */
	timer: Timer | undefined;
	changes: number;
}

/**
 * Runs on the leader and manages the agents' sessions, heartbeats, assignments and status reports.
 *
 * Source: swarmkit manager/dispatcher/{dispatcher,nodes,heartbeat}.
 */
export class Dispatcher {
	private readonly sessions = new Map<string, Session>();
	/** The heartbeat timeout of each node. For a DOWN node, this is the timer that orphans its tasks. */
	private readonly expiries = new Map<string, Timer>();
	private readonly registrations = new Map<string, number[]>();
	private nodeUpdates = new Map<string, { request: SessionRequest; flushed: Deferred<boolean> }>();
	private taskUpdates = new Map<string, { nodeId: string; report: TaskStatusUpdate }>();
	private isFlushScheduled = false;
	private readonly phase: number;
	/** The trace event in which this manager became leader. */
	private readonly leadershipCause: number;

	constructor(
		private readonly context: LeaderContext,
		private readonly options: DispatcherOptions
	) {
		const { store, scope, rng, sim } = context;
		this.phase = rng.int(BATCH_MS);
		this.leadershipCause = sim.trace.cause;
		scope.onEnd(store.watch((changes) => this.onCommit(changes)));
		scope.onEnd(() => this.stop());
		this.markNodesUnknown();
	}

	/** Marks all nodes that aren't DOWN as UNKNOWN until they register with the new leader. */
	private markNodesUnknown(): void {
		const { store } = this.context;
		for (const node of store.all('node')) {
			if (node.status.state === 'DOWN') this.orphanLater(node.id);
			else this.expectHeartbeat(node.id, UNKNOWN_GRACE_MULTIPLIER, FAILURE_UNKNOWN);
		}
		const mark = (tx: WriteTx): void => {
			for (const node of tx.all('node')) {
				if (node.status.state === 'DOWN' || node.status.state === 'UNKNOWN') continue;
				tx.update('node', { ...node, status: { ...node.status, state: 'UNKNOWN', message: MOVED_TO_UNKNOWN } });
			}
		};
		store.batch('unknown', mark);
	}

	private stop(): void {
		for (const session of this.sessions.values())
			session.closed.reject(new SwarmError('Unavailable', 'dispatcher is stopped'));
		for (const { flushed } of this.nodeUpdates.values()) flushed.resolve(false);
		this.sessions.clear();
	}

	// ── Sessions ─────────────────────────────────────────────────────────────────────────────────────────────────────

	/** Registers an agent and blocks for the duration of its session. Throws a SwarmError when the session ends. */
	*session(received: SessionRequest): Process<never> {
		const { sim, rng, store, where } = this.context;
		const { nodeId } = received;
		const request = this.withCertificate(received);
		if (!store.get('node', nodeId))
			throw new SwarmError('PermissionDenied', 'Permission denied: node is not part of the cluster');
		this.limitRegistrations(nodeId);
		const earlier = this.nodeUpdates.get(nodeId)?.flushed;
		earlier?.resolve(false);
		const flushed = new Deferred<boolean>();
		this.nodeUpdates.set(nodeId, { request, flushed });
		this.scheduleFlush();
		if (!(yield* flushed.wait())) throw new SwarmError('Unavailable', 'dispatcher is stopped');

		this.endSession(nodeId, 'node session is replaced');
		const session: Session = {
			nodeId,
			sessionId: newId(rng),
			request,
			closed: new Deferred<void>(),
			sent: { tasks: new Map(), node: '' },
			isComplete: false,
			outbox: [],
			isPushing: false,
			timer: undefined,
			changes: 0
		};
		this.sessions.set(nodeId, session);
		this.expectHeartbeat(nodeId, GRACE_MULTIPLIER, FAILURE);
		sim.trace.emit({ type: 'dispatcher.register', where, node: request.machine });
		this.pushSession(session);
		this.assign(session);
		this.options.onSession(nodeId, true);
		yield* session.closed.wait();
		throw new SwarmError('Unavailable', 'session is over');
	}

	/** Adds the node's TLS info to the description in a session request. */
	private withCertificate(request: SessionRequest): SessionRequest {
		const cluster = this.context.store.all('cluster')[0];
		if (!cluster) return request;
		const issuer = this.context.store.get('node', request.nodeId)?.certificate?.issuerPublicKey;
		// The first manager has no recorded issuer, so fall back to the root certificate's key.
		const tlsInfo = tlsInfoOf(cluster.rootCa, issuer ?? publicKeyOf(cluster.rootCa.caCert));
		return { ...request, description: { ...request.description, tlsInfo } };
	}

	private limitRegistrations(nodeId: string): void {
		const { now } = this.context.sim;
		const recent = (this.registrations.get(nodeId) ?? []).filter((at) => now - at < REGISTRATIONS_WITHIN_MS);
		if (recent.length >= REGISTRATIONS_MAX) {
			throw new SwarmError('Unavailable', `node ${nodeId} exceeded rate limit count of registrations`);
		}
		recent.push(now);
		this.registrations.set(nodeId, recent);
	}

	private endSession(nodeId: string, reason: string): void {
		const session = this.sessions.get(nodeId);
		if (!session) return;
		this.sessions.delete(nodeId);
		session.timer?.cancel();
		session.closed.reject(new SwarmError('Unavailable', reason));
		this.options.onSession(nodeId, false);
	}

	/** Sends a log subscription message to a node's agent. Returns false if the agent isn't connected. */
	sendLogSubscription(nodeId: string, message: SubscriptionMessage): boolean {
		const session = this.sessions.get(nodeId);
		if (!session || !this.options.isConnected(session.request.via, session.request.machine)) return false;
		this.post(session, { type: 'logs', sessionId: session.sessionId, message });
		return true;
	}

	// ── Heartbeats ───────────────────────────────────────────────────────────────────────────────────────────────────

	/** Handles a heartbeat. Returns the milliseconds until the next heartbeat is due, or 0 if the session is unknown. */
	heartbeat({ nodeId, sessionId }: HeartbeatRequest): number {
		const session = this.sessions.get(nodeId);
		if (!session || session.sessionId !== sessionId) return 0;
		return this.expectHeartbeat(nodeId, GRACE_MULTIPLIER, FAILURE);
	}

	private expectHeartbeat(nodeId: string, grace: number, message: string): number {
		const { scope, rng, store, sim, where } = this.context;
		const period = (store.all('cluster')[0]?.spec.dispatcher.heartbeatPeriod ?? 5e9) / 1e6;
		const periodMs = Math.round(period + rng.between(-HEARTBEAT_EPSILON_MS, HEARTBEAT_EPSILON_MS));
		this.expiries.get(nodeId)?.cancel();
		this.expiries.set(
			nodeId,
			scope.after(periodMs * grace, () => this.markDown(nodeId, message))
		);
		sim.trace.emit({ type: 'life', what: 'heartbeat', where, nodeId, dueMs: periodMs, ms: periodMs * grace });
		return periodMs;
	}

	private markDown(nodeId: string, message: string): void {
		const { store, sim } = this.context;
		// The trace cause is the event that made the node unreachable. If the node is reachable, use its last change
		// instead.
		sim.trace.cause =
			this.options.unreachableCause(hostname(store.get('node', nodeId))) || lastChangeOf(sim.trace, nodeId);
		this.expiries.delete(nodeId);
		this.endSession(nodeId, message);
		store.update(`${hostname(store.get('node', nodeId))} down`, (tx) => {
			const node = tx.get('node', nodeId);
			if (!node) return;
			tx.update('node', { ...node, status: { ...node.status, state: 'DOWN' satisfies NodeState, message } });
		});
		this.orphanLater(nodeId);
	}

	private orphanLater(nodeId: string): void {
		const { scope, store, sim } = this.context;
		this.expiries.get(nodeId)?.cancel();
		const orphan = (): void => {
			this.expiries.delete(nodeId);
			sim.trace.cause = lastChangeOf(sim.trace, nodeId);
			store.batch('orphaned', (tx) =>
				orphanTasks(tx, nodeId, this.context.sim.timestamp(), 'Task belonged to a node that has been down too long')
			);
		};
		this.expiries.set(nodeId, scope.after(ORPHAN_AFTER_MS, orphan));
	}

	// ── Reports ──────────────────────────────────────────────────────────────────────────────────────────────────────

	report({ nodeId, sessionId, updates }: StatusRequest): void {
		const session = this.sessions.get(nodeId);
		if (!session || session.sessionId !== sessionId) throw new SwarmError('InvalidArgument', 'session invalid');
		const { store } = this.context;
		for (const { taskId } of updates) {
			const task = store.get('task', taskId);
			if (task && task.nodeId !== nodeId) {
				throw new SwarmError('PermissionDenied', 'cannot update a task not assigned this node');
			}
		}
		for (const report of updates) this.taskUpdates.set(report.taskId, { nodeId, report });
		this.scheduleFlush();
	}

	private scheduleFlush(): void {
		if (this.isFlushScheduled) return;
		this.isFlushScheduled = true;
		const { sim, scope } = this.context;
		// Wait for the next batch tick. SwarmKit's timer ticks continuously; we only schedule the ticks that have work.
		const wait = BATCH_MS - ((sim.now - this.phase + BATCH_MS) % BATCH_MS);
		scope.after(wait, () => this.flush());
	}

	private flush(): void {
		this.isFlushScheduled = false;
		this.flushNodes();
		const updates = [...this.taskUpdates];
		this.taskUpdates = new Map();
		for (let i = 0; i < updates.length; i += CHANGES_MAX) this.flushTasks(updates.slice(i, i + CHANGES_MAX));
	}

	private flushNodes(): void {
		if (this.nodeUpdates.size === 0) return;
		const { store, sim } = this.context;
		const updates = this.nodeUpdates;
		this.nodeUpdates = new Map();
		const names = [...updates.values()].map(({ request }) => request.machine);
		const label = names.length === 1 ? `${names[0]} ready` : `${names.length} ready`;
		store.batch(
			label,
			(tx) => {
				for (const [nodeId, { request }] of updates) {
					const node = tx.get('node', nodeId);
					// SwarmKit writes the node for every new session. We skip unchanged nodes, unless the allocator needs the write
					// to attach them to a new ingress network.
					const isDetached = !node?.attachments?.length && tx.all('network').some(({ spec }) => spec.ingress);
					if (node && (isDetached || !isReadyAs(node, request))) {
						const status = { state: 'READY' as const, addr: request.addr };
						sim.trace.cause = this.readyCause(nodeId, request.machine);
						tx.update('node', { ...node, description: request.description, status });
					}
				}
			},
			(error) => {
				for (const { flushed } of updates.values()) flushed.resolve(!error);
			}
		);
	}

	/**
	 * Returns the trace event that caused a node to become READY: its startup, a network repair or a new leader. If the
	 * node got through despite an ongoing fault, returns its last change instead.
	 */
	private readyCause(nodeId: string, machine: string): number {
		const { store, sim } = this.context;
		const reason = Math.max(this.options.reachableCause(machine), this.leadershipCause);
		const last = lastChangeOf(sim.trace, nodeId);
		// True if the node reconnected although nothing was repaired since it was marked DOWN.
		const isUnrepaired = store.get('node', nodeId)?.status.state === 'DOWN' && last > reason;
		return isUnrepaired || this.options.unreachableCause(machine) > reason ? last : reason;
	}

	private flushTasks(updates: readonly [string, { nodeId: string; report: TaskStatusUpdate }][]): void {
		const { store, sim } = this.context;
		store.batch(reportLabel(updates, store), (tx) => {
			for (const [taskId, { nodeId, report }] of updates) {
				const { status, cause } = report;
				const task = tx.get('task', taskId);
				if (!task || task.nodeId !== nodeId) continue;
				// Observed states only move forward.
				if (isBefore(status.state, task.status.state) || isSameReport(status, task.status)) continue;
				const applied = { ...status, appliedBy: this.options.nodeId, appliedAt: sim.timestamp() };
				sim.trace.cause = cause;
				tx.update('task', { ...task, status: applied });
			}
		});
	}

	// ── Assignments ──────────────────────────────────────────────────────────────────────────────────────────────────

	private onCommit(changes: readonly Change[]): void {
		let forAll = false;
		for (const change of changes) {
			switch (change.kind) {
				case 'task': {
					const { object, old } = change;
					if (object.nodeId) this.onTaskChange(object.nodeId, change.op === 'update' ? old : undefined, object);
					break;
				}
				case 'node':
					this.onNodeChange(change.op === 'delete' ? undefined : change.object, change.old);
					forAll ||= isPeerChange(change.op === 'delete' ? undefined : change.object, change.old);
					if (change.op === 'update' && change.object.attachments !== change.old?.attachments) {
						const session = this.sessions.get(change.object.id);
						if (session) this.assignSoon(session);
					}
					break;
				case 'network':
				case 'secret':
				case 'config':
					// A new secret or config isn't needed until a task uses it. A new network may be the ingress network, which
					// all nodes need.
					forAll ||= change.op !== 'create' || change.kind === 'network';
					break;
				case 'service':
				case 'cluster':
				case 'volume':
					break;
			}
		}
		if (forAll) for (const session of this.sessions.values()) this.assignSoon(session);
	}

	private onTaskChange(
		nodeId: string,
		old: { status: TaskStatus } | undefined,
		task: Parameters<typeof equalIgnoringStatus>[0]
	): void {
		const session = this.sessions.get(nodeId);
		if (!session || isBefore(task.status.state, 'ASSIGNED')) return;
		const sent = session.sent.tasks.get(task.id);
		// Ignore the agent's own status reports, unless the task has ended and may have released a network or secret.
		const isOwnReport = old && sent && isAtLeast(task.status.state, 'ACCEPTED') && equalIgnoringStatus(sent, task);
		if (isOwnReport && !isAtLeast(task.status.state, 'COMPLETE')) return;
		this.assignSoon(session);
	}

	private onNodeChange(node: SwarmNode | undefined, old: SwarmNode | undefined): void {
		if (!node) {
			this.expiries.get(old!.id)?.cancel();
			this.expiries.delete(old!.id);
			this.endSession(old!.id, 'node is removed');
			return;
		}
		const session = this.sessions.get(node.id);
		if (!session || !old) return;
		const mustRenew = node.certificate?.status === 'ROTATE' && old.certificate?.status !== 'ROTATE';
		if (node.role !== old.role || node.spec !== old.spec || mustRenew) this.pushSession(session);
	}

	/** Sends the new manager list to all agents. Called when the Raft membership changes. */
	managersChanged(): void {
		for (const session of this.sessions.values()) this.pushSession(session);
	}

	private assignSoon(session: Session): void {
		if (++session.changes >= ASSIGNMENT_CHANGES_MAX) {
			this.assign(session);
			return;
		}
		session.timer?.cancel();
		session.timer = this.context.scope.after(ASSIGNMENT_WAIT_MS, () => this.assign(session));
	}

	private assign(session: Session): void {
		session.timer?.cancel();
		session.timer = undefined;
		session.changes = 0;
		if (this.sessions.get(session.nodeId) !== session) return;
		const complete = !session.isComplete;
		const next = nextAssignments(this.context.store, session.nodeId, session.sent);
		if (!next && !complete) return;
		session.isComplete = true;
		const { trace } = this.context.sim;
		this.post(session, {
			type: 'assignments',
			sessionId: session.sessionId,
			complete,
			tasks: next?.tasks ?? [],
			causes: (next?.tasks ?? []).map(({ id }) => lastChangeOf(trace, id, 'order')),
			removed: next?.removed ?? [],
			...(next?.node ? { node: next.node } : {})
		});
	}

	private pushSession(session: Session): void {
		const node = this.context.store.get('node', session.nodeId);
		if (!node) return;
		const { sessionId, request } = session;
		const managers = this.options.managers();
		this.post(session, { type: 'session', sessionId, attempt: request.attempt, node, managers });
	}

	/**
	 * Queues a message for an agent. Like on a TCP stream, messages are delivered in order and retried after timeouts.
	 */
	private post(session: Session, push: AgentPush): void {
		session.outbox.push({ push, cause: this.context.sim.trace.cause });
		if (session.isPushing) return;
		session.isPushing = true;
		this.context.scope.spawn(this.pump(session), { name: `push to ${session.request.machine}` });
	}

	private *pump(session: Session): Process {
		while (session.outbox.length > 0 && !session.closed.isSettled) {
			const { push, cause } = session.outbox[0]!;
			const { via, machine } = session.request;
			this.context.sim.trace.cause = cause;
			try {
				yield* this.options.push(via, machine, push, pushNote(push));
				session.outbox.shift();
			} catch (error) {
				if (!(error instanceof NetError)) throw error;
				if (error.kind === 'timeout') continue;
				// The connection is gone; the agent will notice and register again.
				session.outbox.length = 0;
			}
		}
		session.isPushing = false;
		return 0;
	}
}

/** Marks a node's assigned, unfinished tasks as ORPHANED. */
export function orphanTasks(tx: WriteTx, nodeId: string, timestamp: string, message: string): void {
	for (const task of tx.tasksOfNode(nodeId)) {
		const { state } = task.status;
		if (isBefore(state, 'ASSIGNED') || !isAtMost(state, 'RUNNING')) continue;
		tx.update('task', { ...task, status: { ...task.status, timestamp, state: 'ORPHANED', message } });
	}
}

function hostname(node: SwarmNode | undefined): string {
	return machineOf(node) ?? node?.id.slice(0, 5) ?? '';
}

function isReadyAs(node: SwarmNode, request: SessionRequest): boolean {
	return (
		node.status.state === 'READY' &&
		node.status.addr === request.addr &&
		isSameDescription(node.description, request.description)
	);
}

function isSameDescription(a: NodeDescription | undefined, b: NodeDescription): boolean {
	return a === b || JSON.stringify(a) === JSON.stringify(b);
}

function isPeerChange(node: SwarmNode | undefined, old: SwarmNode | undefined): boolean {
	if (!node || !old) return true;
	return (
		(node.status.state === 'DOWN') !== (old.status.state === 'DOWN') ||
		node.status.addr !== old.status.addr ||
		node.description?.hostname !== old.description?.hostname
	);
}

function isSameReport(report: TaskStatus, stored: TaskStatus): boolean {
	return (
		report.state === stored.state &&
		report.message === stored.message &&
		report.err === stored.err &&
		JSON.stringify(report.container) === JSON.stringify(stored.container) &&
		JSON.stringify(report.portStatus) === JSON.stringify(stored.portStatus)
	);
}

function reportLabel(
	updates: readonly [string, { report: TaskStatusUpdate }][],
	store: LeaderContext['store']
): string {
	const [first] = updates;
	if (updates.length !== 1 || !first) return `${updates.length} states`;
	const task = store.get('task', first[0]);
	return `${task ? describeTasks([task]) : 'task'} ${first[1].report.status.state.toLowerCase()}`;
}

function pushNote(push: AgentPush): MessageInfo {
	if (push.type === 'session') return { kind: 'D', what: 'session' };
	if (push.type === 'logs') return { kind: 'D', what: push.message.close ? 'no more logs' : 'logs, please' };
	const parts: string[] = [];
	if (push.tasks.length > 0) parts.push(`${push.tasks.length} ${push.tasks.length === 1 ? 'task' : 'tasks'}`);
	if (push.removed.length > 0) parts.push(`${push.removed.length} removed`);
	return { kind: 'D', what: `assignments: ${parts.join(', ') || (push.complete ? 'none' : 'peers and networks')}` };
}
