import { Deferred, sleep, type Process } from '../../sim/process.ts';
import type { Net } from '../../sim/net/net.ts';
import { NetError } from '../../sim/net/connection.ts';
import type { Host } from '../../sim/net/host.ts';
import type { MessageInfo } from '../../sim/net/rpc.ts';
import type { Rng } from '../../sim/rng.ts';
import type { Scope } from '../../sim/scope.ts';
import type { Sim, Timer } from '../../sim/sim.ts';
import { canHandshake, handshakeError } from '../ca/validity.ts';
import type { SwarmDisk } from '../disk.ts';
import type { AttachmentRequest } from '../manager/resource-allocator.ts';
import type { NodeDescription, SwarmNode, Task, TaskStatus } from '../objects.ts';
import { SwarmError } from '../swarm.ts';
import type { Executor } from './controller.ts';
import {
	HEARTBEAT_NOTE,
	FOREVER_MS,
	type AgentPush,
	type HeartbeatRequest,
	type HeartbeatResponse,
	type ManagerAddress,
	type SessionRequest,
	type StatusRequest
} from '../dispatcher/protocol.ts';
import { LogPublisher } from './log-publisher.ts';
import type { Remotes } from './remotes.ts';
import { Worker } from './worker.ts';
import { openPorts } from '../open-ports.ts';

/** Timeout for calls to the dispatcher. Source: swarmkit agent/agent.go, session.go. */
const RPC_TIMEOUT_MS = 5000;
/**
 * Timeout for opening a session. A manager without a leader fails after RPC_TIMEOUT_MS, so wait slightly longer to
 * receive its error.
 */
const SESSION_TIMEOUT_MS = RPC_TIMEOUT_MS + 50;
/** Timeout for requests made on behalf of the daemon. Source: moby daemon/cluster/cluster.go, swarmRequestTimeout. */
const DAEMON_TIMEOUT_MS = 20_000;
/** How often an agent checks whether its node's description has changed. */
const NODE_UPDATE_PERIOD_MS = 20_000;
const BACKOFF_MS = 100;
const BACKOFF_MAX_MS = 8000;

const LOGS_NOTE: MessageInfo = { kind: 'D', what: 'log lines', noise: true };

export interface AgentOptions {
	sim: Sim;
	/** The agent's scope, which ends when the daemon stops or the node leaves the swarm. */
	scope: Scope;
	net: Net;
	host: Host;
	rng: Rng;
	disk: SwarmDisk;
	executor: Executor;
	/** The node's address as the managers see it. Defaults to the host's main address. */
	address?: string | undefined;
	nodeId: string;
	remotes: Remotes;
	/** Returns true if this machine runs a manager, in which case the agent connects to it. */
	hasLocalManager(): boolean;
	/** Called for each session message, with the leader's copy of this node and the current managers. */
	onSession(node: SwarmNode, managers: ManagerAddress[]): void;
}

/**
 * A node's agent. It maintains a session with the dispatcher, runs the assigned tasks and reports their status.
 * Containers keep running if the session is lost.
 *
 * Source: swarmkit agent/agent.go, session.go, reporter.go.
 */
export class Agent {
	/** Resolves when the first session is established. */
	readonly ready = new Deferred<void>();
	readonly worker: Worker;
	private session:
		{ id: string; manager: string; over: Deferred<boolean>; scope: Scope; logs: LogPublisher } | undefined;
	private attempts = 0;
	/** The node description that was sent when the current session was opened. */
	private description: NodeDescription | undefined;
	/** The reason to log when the session ends. */
	private endReason = '';
	private heartbeatTimer: Timer | undefined;
	private readonly heartbeat: HeartbeatRequest;
	/**
	 * Statuses that the dispatcher hasn't acknowledged, by task ID. Each records the trace event that caused it, because
	 * they're sent in batches.
	 */
	private readonly unreported = new Map<string, { status: TaskStatus; cause: number }>();
	/** The trace event that caused each status. Retained after reporting, because a new session resends all statuses. */
	private readonly causes = new WeakMap<TaskStatus, number>();
	private isReporting = false;

	constructor(private readonly options: AgentOptions) {
		const { scope, host, disk, executor, nodeId } = options;
		this.heartbeat = { nodeId, sessionId: '', agent: host.name };
		this.worker = new Worker(scope, disk, executor, (task) => this.report(task));
		const agent = this;
		openPorts(host, scope, ['tcp/7946', 'udp/7946', `udp/${options.net.tunnelPort}`]);
		host.onCall('agent', scope, function* (payload) {
			agent.receive(payload as AgentPush);
			return null;
		});
		host.onMessage('agent.beaten', scope, (payload) => this.handleHeartbeatResponse(payload as HeartbeatResponse));
	}

	start(): void {
		this.worker.start();
		this.options.scope.spawn(this.run(), { name: 'agent' });
		this.watchDescription();
	}

	/**
	 * Restarts the session when the node description changes, so that the managers receive the new description. SwarmKit
	 * polls for changes; we only schedule the first poll after a change.
	 */
	private watchDescription(): void {
		const { sim, scope, host, executor } = this.options;
		const startedAt = sim.now;
		host.onDescriptionChange = () => {
			if (scope.isEnded) return;
			scope.after(NODE_UPDATE_PERIOD_MS - ((sim.now - startedAt) % NODE_UPDATE_PERIOD_MS), () => {
				if (JSON.stringify(executor.describe()) === JSON.stringify(this.description)) return;
				this.endReason = 'rpc error: code = Canceled desc = context canceled';
				this.session?.over.resolve(true);
			});
		};
	}

	// ── Session ──────────────────────────────────────────────────────────────────────────────────────────────────────

	private *run(): Process {
		let backoffMs = 0;
		for (;;) {
			if (backoffMs > 0) yield* sleep(this.options.rng.int(backoffMs));
			const wasRegistered = yield* this.runSession();
			backoffMs = Math.min(BACKOFF_MAX_MS, BACKOFF_MS + (wasRegistered ? 0 : 2 * backoffMs));
			const { sim, host } = this.options;
			sim.trace.logDaemonEvent({ what: 'session failed', where: host.name, why: this.endReason, backoffMs });
		}
	}

	/** Opens a session and waits for it to end. Returns true if the dispatcher accepted it. */
	private *runSession(): Process<boolean> {
		const { sim, scope, net, host, nodeId, remotes } = this.options;
		this.endReason = 'timeout';
		const manager = this.options.hasLocalManager() ? host.name : remotes.select();
		if (manager === '') return false;
		sim.trace.logDaemonEvent({ what: 'session', where: host.name, nodeId, manager });
		if (manager !== host.name && !canHandshake(host, net.find(manager) ?? host)) {
			this.endReason = handshakeError(sim.wallMs, net.find(manager)) ?? this.endReason;
			// A real agent keeps retrying the TLS handshake until the session times out.
			yield* sleep(SESSION_TIMEOUT_MS);
			remotes.observe(manager, false);
			return false;
		}
		const over = new Deferred<boolean>();
		const sessionScope = scope.child('session');
		const logs = new LogPublisher(nodeId, sessionScope, this.worker, (request) =>
			net.call(host.name, manager, 'logs', request, LOGS_NOTE, RPC_TIMEOUT_MS)
		);
		const session = { id: '', manager, over, scope: sessionScope, logs };
		this.session = session;
		this.attempts++;
		session.scope.spawn(this.stream(manager, over), { name: 'session' });
		session.scope.after(SESSION_TIMEOUT_MS, () => {
			if (session.id === '') over.resolve(net.canReach(host.name, manager));
		});
		// Only lower the manager's weight if it's unreachable or has lost its quorum. SwarmKit lowers it after every
		// session, but that would make our agents reconnect too slowly. On a real swarm, they found a new leader within 9
		// s, and reconnected 3 s after a partition healed.
		const isAlive = yield* over.wait();
		this.session = undefined;
		session.scope.end();
		remotes.observe(manager, isAlive);
		return session.id !== '';
	}

	private *stream(manager: string, over: Deferred<boolean>): Process {
		const { net, host, nodeId, executor } = this.options;
		const request: SessionRequest = {
			op: 'session',
			nodeId,
			machine: host.name,
			addr: this.options.address ?? host.address,
			description: (this.description = executor.describe()),
			via: manager,
			attempt: this.attempts
		};
		const note: MessageInfo = { kind: 'D', what: `session of ${host.name}` };
		try {
			yield* net.call(host.name, manager, 'dispatcher', request, note, FOREVER_MS);
		} catch (error) {
			if (!(error instanceof NetError) && !(error instanceof SwarmError)) throw error;
			this.endReason = error instanceof NetError ? error.kind : error.text;
			over.resolve(error instanceof SwarmError && error.code !== 'Unknown');
		}
		return 0;
	}

	private receive(push: AgentPush): void {
		const { session } = this;
		if (!session) return;
		if (push.type === 'session') {
			if (push.attempt !== this.attempts) return;
			if (session.id === '') {
				session.id = push.sessionId;
				this.endReason = 'heartbeat';
				this.ready.resolve();
				this.sendHeartbeat();
				const { cause } = this.options.sim.trace;
				for (const { id, status } of this.worker.tasks())
					this.unreported.set(id, { status, cause: this.causes.get(status) ?? cause });
				this.scheduleReport();
			}
			if (push.sessionId === session.id) this.options.onSession(push.node, push.managers);
			return;
		}
		if (push.sessionId !== session.id) return;
		if (push.type === 'logs') {
			session.logs.handleSubscription(push.message);
			return;
		}
		if (push.node) this.options.executor.configure(push.node);
		this.worker.assign(push.tasks, push.removed, push.complete, push.causes);
	}

	/** Asks the leader to attach a container to a network or detach it, through the current session's manager. */
	*requestAttachment(request: AttachmentRequest): Process<string> {
		const { net, host } = this.options;
		const { session } = this;
		if (!session) throw new SwarmError('Unavailable', 'no session with a manager');
		const note: MessageInfo = { kind: 'C', what: `${request.op} container` };
		try {
			return (yield* net.call(host.name, session.manager, 'attachments', request, note, DAEMON_TIMEOUT_MS)) as string;
		} catch (error) {
			if (!(error instanceof NetError)) throw error;
			throw new SwarmError('DeadlineExceeded', 'context deadline exceeded');
		}
	}

	// ── Heartbeats ───────────────────────────────────────────────────────────────────────────────────────────────────

	private sendHeartbeat(): void {
		const { session } = this;
		if (!session) return;
		const { net, host, sim } = this.options;
		if (this.heartbeat.sessionId !== session.id) this.heartbeat.sessionId = session.id;
		// Heartbeats have no cause in the trace, so clear the current cause while sending.
		sim.trace.because(0, () => {
			this.heartbeatTimer = session.scope.after(RPC_TIMEOUT_MS, () =>
				session.over.resolve(net.canReach(host.name, session.manager))
			);
			net.send(host.name, session.manager, 'dispatcher.beat', { ...this.heartbeat }, HEARTBEAT_NOTE, () =>
				session.over.resolve(false)
			);
		});
	}

	private handleHeartbeatResponse({ sessionId, periodMs }: HeartbeatResponse): void {
		const { session } = this;
		if (!session || session.id !== sessionId) return;
		this.heartbeatTimer?.cancel();
		if (periodMs === 0) {
			this.endReason = 'rpc error: code = NotFound desc = node not registered';
			session.over.resolve(true);
		} else this.heartbeatTimer = session.scope.after(periodMs, () => this.sendHeartbeat());
	}

	// ── Reports ──────────────────────────────────────────────────────────────────────────────────────────────────────

	private report(task: Task): void {
		const { cause } = this.options.sim.trace;
		this.unreported.set(task.id, { status: task.status, cause });
		this.causes.set(task.status, cause);
		this.scheduleReport();
	}

	private scheduleReport(): void {
		if (this.isReporting || this.unreported.size === 0) return;
		this.isReporting = true;
		this.options.scope.spawn(this.sendReports(), { name: 'reports' });
	}

	private *sendReports(): Process {
		const { net, host, nodeId } = this.options;
		let failed: Agent['session'];
		while (this.unreported.size > 0 && this.session && this.session.id !== '') {
			const { session } = this;
			const updates = [...this.unreported].map(([taskId, report]) => ({ taskId, ...report }));
			const request: StatusRequest = { op: 'status', nodeId, sessionId: session.id, updates };
			const note: MessageInfo = { kind: 'D', what: reportText(updates) };
			try {
				yield* net.call(host.name, session.manager, 'dispatcher', request, note, RPC_TIMEOUT_MS);
				for (const { taskId, status } of updates) {
					if (this.unreported.get(taskId)?.status === status) this.unreported.delete(taskId);
				}
			} catch (error) {
				if (!(error instanceof NetError) && !(error instanceof SwarmError)) throw error;
				// End the failed session. The next session resends all statuses.
				session.over.resolve(error instanceof SwarmError);
				failed = session;
				break;
			}
		}
		this.isReporting = false;
		// A new session may have started while the failed report was timing out. If so, report again.
		if (this.session !== failed && (this.session?.id ?? '') !== '') this.scheduleReport();
		return 0;
	}
}

function reportText(updates: StatusRequest['updates']): string {
	const states = [...new Set(updates.map(({ status }) => status.state.toLowerCase()))];
	return `${updates.length === 1 ? 'state' : `${updates.length} states`}: ${states.join(', ')}`;
}
