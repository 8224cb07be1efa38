import { invariant } from './invariant.ts';
import type { PeerId } from './message.ts';
import { committedIndex, countVotes, majority, voteResult } from './quorum.ts';
import type { VoteResult } from './quorum.ts';

/**
 * How the leader replicates to a follower:
 * - probe: the last matching index is unknown, so the leader sends at most one append per heartbeat.
 * - replicate: the leader sends entries without waiting for acknowledgements.
 * - snapshot: the follower needs compacted entries, so appends are paused until it has a snapshot.
 */
export type ProgressState = 'probe' | 'replicate' | 'snapshot';

/**
 * A member's replication progress, as tracked by the leader.
 *
 * Source: etcd/raft tracker/progress.go and design.md. The limit on in-flight bytes isn't modelled, because SwarmKit
 * doesn't set it.
 */
export class Progress {
	/** The highest index known to be replicated on the follower. Invariant: 0 <= match < next. */
	match: number;
	/**
	 * The index of the next entry to send. In the 'probe' state, it is a guess. In the 'snapshot' state, it equals
	 * pendingSnapshot + 1.
	 */
	next: number;
	state: ProgressState = 'probe';
	/** The index of the snapshot being sent, or 0 if the state isn't 'snapshot'. */
	pendingSnapshot = 0;
	/** True if the follower has responded since the leader's last quorum check. */
	recentActive = false;
	/** True if appends are paused until the follower responds to an append or a heartbeat. */
	appendPaused = false;
	/** The highest commit index that has been sent to the follower. */
	sentCommit = 0;
	/** Last index of each append that was sent and not yet acknowledged, oldest first. */
	private inflight: number[] = [];
	private readonly maxInflight: number;

	constructor(match: number, next: number, maxInflight: number) {
		this.match = match;
		this.next = next;
		this.maxInflight = maxInflight;
	}

	get inflightCount(): number {
		return this.inflight.length;
	}

	get isInflightFull(): boolean {
		return this.inflight.length >= this.maxInflight;
	}

	get isPaused(): boolean {
		return this.state === 'snapshot' || this.appendPaused;
	}

	becomeProbe(): void {
		// After sending a snapshot, probe from the entry that follows it, because `match` may still be far behind.
		const next = this.state === 'snapshot' ? Math.max(this.match, this.pendingSnapshot) + 1 : this.match + 1;
		this.enter('probe', next);
	}

	becomeReplicate(): void {
		this.enter('replicate', this.match + 1);
	}

	becomeSnapshot(index: number): void {
		this.enter('snapshot', index + 1);
		this.pendingSnapshot = index;
		this.sentCommit = index;
	}

	private enter(state: ProgressState, next: number): void {
		this.state = state;
		this.next = next;
		this.pendingSnapshot = 0;
		this.appendPaused = false;
		this.inflight.length = 0;
		if (state === 'probe') this.clampSentCommit();
	}

	/** Records that an append with `count` entries, starting at `next`, has been sent. */
	sentEntries(count: number): void {
		invariant(
			this.state !== 'snapshot',
			'append of %d entries to a member that waits for snapshot %d',
			count,
			this.pendingSnapshot
		);
		if (this.state === 'probe') {
			if (count > 0) this.appendPaused = true;
			return;
		}
		if (count > 0) {
			this.next += count;
			this.inflight.push(this.next - 1);
		}
		// Pause while the in-flight window is full, even if this append was empty.
		this.appendPaused = this.isInflightFull;
	}

	/** Returns true if sending `commit` now could advance the follower's commit index. */
	canBumpCommit(commit: number): boolean {
		return commit > this.sentCommit && this.sentCommit < this.next - 1;
	}

	/** Records that the follower acknowledged `index`. Returns false if the acknowledgement is stale. */
	maybeUpdate(index: number): boolean {
		if (index <= this.match) return false;
		this.match = index;
		this.next = Math.max(this.next, index + 1);
		this.appendPaused = false;
		return true;
	}

	/**
	 * Lowers `next` after the follower rejected an append. Returns false if the rejection is stale.
	 * @param rejected the index that didn't match
	 * @param hint the highest index that might still match
	 */
	maybeDecrease(rejected: number, hint: number): boolean {
		if (this.state === 'replicate') {
			if (rejected <= this.match) return false;
			// Ignore the hint, because the logs are known to agree up to `match`.
			this.next = this.match + 1;
		} else {
			// The current probe tests index `next - 1`, so a rejection of any other index is stale.
			if (rejected !== this.next - 1) return false;
			this.next = Math.max(Math.min(rejected, hint + 1), this.match + 1);
			this.appendPaused = false;
		}
		this.clampSentCommit();
		return true;
	}

	/** Removes the appends that end at or before `index` from the in-flight window. */
	freeInflight(index: number): void {
		let done = 0;
		while (done < this.inflight.length && this.inflight[done]! <= index) done++;
		if (done > 0) this.inflight.splice(0, done);
	}

	/**
	 * Lowers `sentCommit` after `next` was rewound, because the messages with a higher commit index may have been lost.
	 */
	private clampSentCommit(): void {
		this.sentCommit = Math.min(this.sentCommit, this.next - 1);
	}
}

/** Tracks the current voters, their replication progress, and the votes in the current election. */
export class Members {
	voters: readonly PeerId[] = [];
	/** Each voter's progress, in the same order as `voters`. */
	progress: ReadonlyMap<PeerId, Progress> = new Map();
	private readonly votes = new Map<PeerId, boolean>();

	/** Resets all progress and votes. `lastIndex` is the last index of the local log. */
	reset(self: PeerId, lastIndex: number, maxInflight: number): void {
		const progress = new Map<PeerId, Progress>();
		for (const id of this.voters) {
			progress.set(id, new Progress(id === self ? lastIndex : 0, lastIndex + 1, maxInflight));
		}
		this.progress = progress;
		this.votes.clear();
	}

	/** Returns the highest index that is replicated on a majority. */
	committedIndex(): number {
		return committedIndex(this.voters, (id) => this.progress.get(id)?.match);
	}

	/** Returns true if a majority, counting `self`, has been active since the last call to `resetActivity`. */
	isQuorumActive(self: PeerId): boolean {
		let active = 0;
		for (const [id, progress] of this.progress) if (id === self || progress.recentActive) active++;
		return active >= majority(this.voters.length);
	}

	resetActivity(self: PeerId): void {
		for (const [id, progress] of this.progress) if (id !== self) progress.recentActive = false;
	}

	/** Records a peer's vote. Duplicate responses are ignored. */
	recordVote(from: PeerId, granted: boolean): void {
		if (!this.votes.has(from)) this.votes.set(from, granted);
	}

	tally(): { granted: number; rejected: number; needed: number; result: VoteResult } {
		return {
			...countVotes(this.voters, this.votes),
			needed: majority(this.voters.length),
			result: voteResult(this.voters, this.votes)
		};
	}
}
