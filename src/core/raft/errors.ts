/** Errors caused by the caller or by lost storage. Internal bugs are reported through `invariant` instead. */

export class ProposalDropped extends Error {
	override name = 'ProposalDropped';
	/** The reason: 'no leader', 'leadership transfer in progress' or 'removed from the cluster'. */
	readonly why: string;
	constructor(why: string) {
		super('raft proposal dropped');
		this.why = why;
	}
}

/** Thrown when the requested entries have been compacted into a snapshot. */
export class Compacted extends Error {
	override name = 'Compacted';
	constructor() {
		super('requested index is unavailable due to compaction');
	}
}

/** Thrown when the requested entries are beyond the end of the log. */
export class Unavailable extends Error {
	override name = 'Unavailable';
	constructor() {
		super('requested entry at index is unavailable');
	}
}

export class SnapshotOutOfDate extends Error {
	override name = 'SnapshotOutOfDate';
	constructor() {
		super('requested index is older than the existing snapshot');
	}
}

/** Thrown when a local-only message, such as MsgHup, is passed in as a network message. */
export class StepLocalMessage extends Error {
	override name = 'StepLocalMessage';
	constructor() {
		super('raft: cannot step raft local message');
	}
}

/** Thrown when a response comes from a peer that isn't a current member. */
export class StepPeerNotFound extends Error {
	override name = 'StepPeerNotFound';
	constructor() {
		super('raft: cannot step as peer not found');
	}
}

/** Thrown when a membership change would produce an invalid configuration. */
export class ConfChangeRefused extends Error {
	override name = 'ConfChangeRefused';
}

/**
 * Thrown when a member finds out that its log lacks committed entries, for example after its disk was restored from an
 * old backup. etcd/raft panics in this case, which crashes the daemon.
 */
export class LogLost extends Error {
	override readonly name = 'LogLost';

	/**
	 * The leader's commit index is beyond the end of a follower's log.
	 *
	 * Source: etcd/raft log.go, commitTo. Reproduced on Docker 20.10.24 by restoring an older /var/lib/docker/swarm.
	 */
	static onFollower(index: number, lastIndex: number): LogLost {
		return new LogLost(
			`tocommit(${index}) is out of range [lastIndex(${lastIndex})]. Was the raft log corrupted, truncated, or lost?`
		);
	}

	/**
	 * A follower has committed entries beyond the end of the leader's log, and the leader has no snapshot to send instead.
	 *
	 * Source: etcd/raft v3.6.0 raft.go, maybeSendSnapshot.
	 */
	static onLeader(): LogLost {
		return new LogLost('need non-empty snapshot');
	}
}
