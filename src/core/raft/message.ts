/**
 * The data types that Raft members exchange and store.
 *
 * All values are plain JSON and must not be mutated, because the simulated machines share them by reference.
 */

/** A Raft member ID, as a decimal string. SwarmKit's IDs have 63 bits, which don't fit into a JavaScript number. */
export type PeerId = string;

/** The placeholder ID used when there is no vote or no known leader. */
export const NONE: PeerId = '0';

/** Orders ids by their numeric value, without parsing them. */
export function compareIds(a: PeerId, b: PeerId): number {
	if (a.length !== b.length) return a.length - b.length;
	return a < b ? -1 : a > b ? 1 : 0;
}

export interface ConfChange {
	readonly type: 'addNode' | 'removeNode' | 'updateNode';
	/** The member to change. The application can set this to NONE to cancel a change that is already committed. */
	readonly nodeId: PeerId;
	/** Application data that is opaque to Raft. SwarmKit stores the node's ID and address here. */
	readonly context?: unknown;
}

/** The cluster's membership, with the voters sorted by numeric ID. */
export interface ConfState {
	readonly voters: readonly PeerId[];
}

export interface EntryId {
	readonly term: number;
	readonly index: number;
}

export interface NormalEntry extends EntryId {
	readonly type: 'normal';
	/** Opaque JSON data, or `null` for an empty entry, such as the one that a new leader appends. */
	readonly data: unknown;
}

export interface ConfChangeEntry extends EntryId {
	readonly type: 'confChange';
	readonly data: ConfChange;
}

export type Entry = NormalEntry | ConfChangeEntry;

export interface Snapshot extends EntryId {
	readonly confState: ConfState;
	/** The application's state after applying all entries up to `index`. */
	readonly data: unknown;
}

/** The state that must be persisted before any messages are sent. */
export interface HardState {
	readonly term: number;
	readonly vote: PeerId;
	readonly commit: number;
}

export const EMPTY_HARD_STATE: HardState = { term: 0, vote: NONE, commit: 0 };

export type MessageType =
	/** A local message that starts an election. */
	| 'MsgHup'
	/** A local message that makes the leader send heartbeats. */
	| 'MsgBeat'
	/** A local message that makes the leader check whether a majority is still active. */
	| 'MsgCheckQuorum'
	/** A local message reporting that the transport couldn't reach the peer `from`. */
	| 'MsgUnreachable'
	/** A local message reporting the result of sending a snapshot to the peer `from`. `reject` is set on failure. */
	| 'MsgSnapStatus'
	| 'MsgProp'
	| 'MsgApp'
	| 'MsgAppResp'
	| 'MsgVote'
	| 'MsgVoteResp'
	| 'MsgSnap'
	| 'MsgHeartbeat'
	| 'MsgHeartbeatResp'
	/** Requests that leadership be transferred to the peer `from`. */
	| 'MsgTransferLeader'
	/** Sent by the leader to make its successor start an election immediately. */
	| 'MsgTimeoutNow';

export interface Message {
	readonly type: MessageType;
	readonly from: PeerId;
	readonly to: PeerId;
	/** The sender's term, or 0 for local messages and proposals. */
	readonly term: number;
	/**
	 * The meaning of `logTerm` and `index` depends on the message type:
	 * - MsgApp: they identify the entry before `entries`.
	 * - MsgVote: they identify the candidate's last entry.
	 * - MsgAppResp: `index` is the acknowledged or rejected index. On rejection, `logTerm` is the term at `rejectHint`.
	 */
	readonly logTerm?: number;
	readonly index?: number;
	readonly commit?: number;
	readonly reject?: boolean;
	/** In a rejected append, the highest index at which the follower's log might match the leader's. */
	readonly rejectHint?: number;
	readonly entries?: readonly Entry[];
	readonly snapshot?: Snapshot;
	/**
	 * Marks a vote request as part of a leadership transfer, so that followers respond even if their leader is active.
	 */
	readonly context?: 'transfer';
}

/** Returns true for message types that are internal to a member and must never arrive over the network. */
export function isLocalMessage(type: MessageType): boolean {
	switch (type) {
		case 'MsgHup':
		case 'MsgBeat':
		case 'MsgCheckQuorum':
		case 'MsgUnreachable':
		case 'MsgSnapStatus':
			return true;
		default:
			return false;
	}
}

export function isResponse(type: MessageType): boolean {
	switch (type) {
		case 'MsgAppResp':
		case 'MsgVoteResp':
		case 'MsgHeartbeatResp':
		case 'MsgUnreachable':
			return true;
		default:
			return false;
	}
}
