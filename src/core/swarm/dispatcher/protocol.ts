import type { MessageInfo } from '../../sim/net/rpc.ts';
import type { NodeAssignment } from '../agent/controller.ts';
import type { SubscriptionMessage } from '../logbroker/protocol.ts';
import type { NodeDescription, SwarmNode, Task, TaskStatus } from '../objects.ts';

/**
 * Opens an agent's session. Like a gRPC stream, the call lasts until the session ends. An agent can connect to any
 * manager, and followers relay messages to and from the leader.
 *
 * The network protocols are:
 * - 'dispatcher': session and status requests
 * - 'dispatcher.push' (leader to manager) and 'agent' (manager to agent): session messages
 * - 'dispatcher.beat': heartbeats
 * - 'dispatcher.beaten' and 'agent.beaten': heartbeat responses
 */
export interface SessionRequest {
	op: 'session';
	nodeId: string;
	/** The agent's machine name, and its address as seen by the manager. */
	machine: string;
	addr: string;
	description: NodeDescription;
	/** Machine name of the manager that the agent connected to. */
	via: string;
	/** Sequence number of this session attempt, so that the agent can ignore responses to earlier attempts. */
	attempt: number;
}

export interface StatusRequest {
	op: 'status';
	nodeId: string;
	sessionId: string;
	updates: TaskStatusUpdate[];
}

export interface TaskStatusUpdate {
	taskId: string;
	status: TaskStatus;
	/** The trace event that caused this status. */
	cause: number;
}

export type DispatcherRequest = SessionRequest | StatusRequest;

export interface ManagerAddress {
	nodeId: string;
	addr: string;
}

export type AgentPush =
	| { type: 'logs'; sessionId: string; message: SubscriptionMessage }
	| { type: 'session'; sessionId: string; attempt: number; node: SwarmNode; managers: ManagerAddress[] }
	| {
			type: 'assignments';
			sessionId: string;
			/** True for a full snapshot, in which case tasks that aren't listed are no longer assigned. */
			complete: boolean;
			tasks: Task[];
			/** For each task, the trace event that caused it to be sent. */
			causes: number[];
			removed: string[];
			/** The node's networks, secrets, configs and peers. Omitted if unchanged. */
			node?: NodeAssignment;
	  };

export interface RelayedPush {
	/** The agent's machine name. */
	to: string;
	push: AgentPush;
}

export interface HeartbeatRequest {
	nodeId: string;
	sessionId: string;
	/** The agent's machine name. */
	agent: string;
}

export interface HeartbeatResponse {
	sessionId: string;
	agent: string;
	/** Milliseconds until the next heartbeat, or 0 if the dispatcher doesn't recognise the session. */
	periodMs: number;
}

export const HEARTBEAT_NOTE: MessageInfo = { kind: 'D', what: 'heartbeat of an agent', noise: true };
export const HEARTBEAT_RESPONSE_NOTE: MessageInfo = {
	kind: 'D',
	reply: '+',
	what: 'heartbeat of an agent',
	noise: true
};

/** An effectively infinite timeout, for calls that last as long as their connection. */
export const FOREVER_MS = 2 ** 40;
