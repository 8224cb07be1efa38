/** Handles a message in the follower role. */
import { initialProgress, restoreMembers } from './confchange.ts';
import { ProposalDropped } from './errors.ts';
import { switchToConfig } from './membership.ts';
import { NONE } from './message.ts';
import type { Message, Snapshot } from './message.ts';
import type { Raft } from './raft.ts';

export function stepFollower(raft: Raft, message: Message): void {
	switch (message.type) {
		case 'MsgProp':
			if (raft.lead === NONE) throw new ProposalDropped('no leader');
			return raft.send({ ...message, to: raft.lead });
		case 'MsgApp':
			recordLeaderContact(raft, message);
			return handleAppend(raft, message);
		case 'MsgHeartbeat':
			recordLeaderContact(raft, message);
			return handleHeartbeat(raft, message);
		case 'MsgSnap':
			recordLeaderContact(raft, message);
			return handleSnapshot(raft, message);
		case 'MsgTransferLeader':
			if (raft.lead === NONE) return raft.ignore(message, 'no leader');
			return raft.send({ ...message, to: raft.lead, term: raft.term });
		case 'MsgTimeoutNow':
			// The leader requested this election, so mark it as a transfer. Followers will then vote despite the leader's
			// lease (Raft thesis, §3.10).
			return raft.hup('transfer');
		default:
			return raft.ignore(message, message.type === 'MsgVoteResp' ? 'not a candidate' : 'not the leader');
	}
}

function recordLeaderContact(raft: Raft, message: Message): void {
	raft.resetElectionTimer();
	if (raft.lead !== message.from) raft.follow(message.from, 'heard from the leader');
}

/** Appends the leader's entries if the logs match, and sends the response (Raft paper, §5.3). */
export function handleAppend(raft: Raft, message: Message): void {
	const { from, logTerm = 0, index = 0, entries = [], commit = 0 } = message;
	const { log } = raft;
	const response: Message = { type: 'MsgAppResp', from: raft.id, to: from, term: raft.term };
	if (index < log.committed) {
		// This append is stale. Respond with our commit index, because committed entries always match the leader's log.
		raft.send({ ...response, index: log.committed });
		return;
	}
	const fresh = log.maybeAppend({ term: logTerm, index }, entries, commit);
	if (fresh) {
		raft.traceAppend(from, fresh);
		raft.send({ ...response, index: index + entries.length });
		return;
	}
	// Reject the append with a hint, so that the leader can skip indexes that can't match: those beyond our log, and
	// those where our term is greater than `logTerm`.
	const hint = log.findConflictByTerm(Math.min(index, log.lastIndex()), logTerm);
	raft.send({ ...response, index, logTerm: hint.term, reject: true, rejectHint: hint.index });
	raft.ignore(message, `no entry ${logTerm}/${index} in own log`);
}

export function handleHeartbeat(raft: Raft, message: Message): void {
	raft.log.commitTo(message.commit ?? 0);
	raft.send({ type: 'MsgHeartbeatResp', from: raft.id, to: message.from, term: raft.term });
}

/** Installs a snapshot from the leader if it is needed, and sends the response (Raft paper, §7). */
export function handleSnapshot(raft: Raft, message: Message): void {
	const why = message.snapshot ? restore(raft, message.snapshot, message) : 'no snapshot in it';
	if (why !== undefined) raft.ignore(message, why);
	const index = why === undefined ? raft.log.lastIndex() : raft.log.committed;
	raft.send({ type: 'MsgAppResp', from: raft.id, to: message.from, term: raft.term, index });
}

/**
 * Restores the log and membership from a snapshot. Returns undefined on success, or the reason why the snapshot was
 * ignored.
 */
function restore(raft: Raft, snapshot: Snapshot, { from }: Message): string | undefined {
	const { log } = raft;
	const { term, index, confState } = snapshot;
	if (index <= log.committed) return `snapshot ${index} is not newer than commit ${log.committed}`;
	if (!confState.voters.includes(raft.id)) return 'not a member according to the snapshot';
	if (log.matchTerm(snapshot)) {
		// Our log already contains the snapshot's entries, so just advance the commit index.
		log.commitTo(index);
		return 'log has everything in the snapshot';
	}
	log.restore(snapshot);
	raft.config.trace?.({ type: 'restore', from, term, index });
	raft.config.trace?.({ type: 'commit', index });
	switchToConfig(
		raft,
		restoreMembers(confState.voters, () => initialProgress(index, raft.config.maxInflight))
	);
	return undefined;
}
