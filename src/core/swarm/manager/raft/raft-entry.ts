import type { Entry } from '../../../raft/message.ts';
import type { Transaction } from '../../store/store.ts';

/** A member of the Raft cluster. Its Raft ID is independent of its swarm node ID. */
export interface RaftMember {
	raftId: string;
	nodeId: string;
	/** The member's advertise address, as host:port. */
	addr: string;
}

/** The payload of a normal Raft log entry. */
export interface TransactionEntry {
	/** Identifies the proposal, so that the proposer can notify the waiting caller once the entry is applied. */
	requestId: string;
	transaction: Transaction;
}

/** Context of a membership change. */
export interface MemberEntry {
	requestId: string;
	member: RaftMember;
	/** The member's machine name, used to label the entry. */
	machine: string;
	/** The trace event that caused the change. */
	cause?: number;
}

/** The swarm state stored in a Raft snapshot. */
export interface SnapshotData {
	rows: Transaction['changes'];
	members: RaftMember[];
	/** Raft IDs of removed members, which may not rejoin. */
	removed: string[];
	/** Each service's ID and creation order, used by the diagrams. */
	serviceOrders: [string, number][];
}

/** Returns a short, human-readable label for a Raft entry. */
export function labelOf(entry: Entry): string {
	if (entry.type === 'confChange') {
		const { type, context } = entry.data;
		const machine = (context as MemberEntry | undefined)?.machine ?? entry.data.nodeId;
		return type === 'addNode' ? `join ${machine}` : type === 'removeNode' ? `leave ${machine}` : `addr ${machine}`;
	}
	if (entry.data === null) return 'leader';
	return (entry.data as TransactionEntry).transaction.label;
}

/** Returns the trace event that caused a Raft entry, or undefined if none was recorded. */
export function causeOf(entry: Entry | undefined): number | undefined {
	if (!entry || entry.data === null) return undefined;
	if (entry.type === 'confChange') return (entry.data.context as MemberEntry | undefined)?.cause;
	return (entry.data as TransactionEntry).transaction.cause;
}

/** Estimated size of an encoded store object, excluding secret and config data. */
const OBJECT_BYTES = 600;

/**
 * Estimates a transaction's encoded size in bytes. Only secrets and configs can be large, so other objects count as a
 * fixed size.
 */
export function bytesOf(transaction: Transaction): number {
	let bytes = 0;
	for (const { object } of transaction.changes) {
		bytes += OBJECT_BYTES;
		const spec = object && 'spec' in object ? object.spec : undefined;
		if (spec && 'data' in spec && typeof spec.data === 'string') bytes += spec.data.length;
	}
	return bytes;
}
