/** Handles a message in the leader role. */
import { ProposalDropped } from './errors.ts';
import { invariant } from './invariant.ts';
import { NONE } from './message.ts';
import type { Entry, Message } from './message.ts';
import type { Progress } from './progress.ts';
import type { Raft } from './raft.ts';
import { bcastAppend, bcastHeartbeat, maybeSendAppend, sendAppend, sendTimeoutNow } from './replicate.ts';

export function stepLeader(raft: Raft, message: Message): void {
	switch (message.type) {
		case 'MsgBeat':
			return bcastHeartbeat(raft);
		case 'MsgCheckQuorum':
			return checkQuorum(raft);
		case 'MsgProp':
			return handleProposal(raft, message);
		default:
	}
	const progress = raft.members.progress.get(message.from);
	if (!progress) return raft.ignore(message, 'not a member');
	switch (message.type) {
		case 'MsgAppResp':
			progress.recentActive = true;
			if (message.reject) return handleAppendRejected(raft, message, progress);
			return handleAppendAcknowledged(raft, message, progress);
		case 'MsgHeartbeatResp':
			return handleHeartbeatResponse(raft, message, progress);
		case 'MsgSnapStatus':
			return handleSnapshotStatus(raft, message, progress);
		case 'MsgUnreachable':
			// Some in-flight appends were probably lost, so go back to probing the follower's log.
			if (progress.state === 'replicate') progress.becomeProbe();
			return;
		case 'MsgTransferLeader':
			return handleTransfer(raft, message, progress);
		case 'MsgVoteResp':
			return raft.ignore(message, 'election is over');
		default:
			return raft.ignore(message, 'already leader');
	}
}

/** Steps down if a majority of the members hasn't been active since the last check (Raft thesis, §6.2). */
function checkQuorum(raft: Raft): void {
	if (raft.members.isQuorumActive(raft.id)) raft.members.resetActivity(raft.id);
	else raft.becomeFollower(raft.term, NONE, 'quorum not active');
}

function handleProposal(raft: Raft, { entries = [] }: Message): void {
	invariant(entries.length > 0, 'proposal with %d entries', entries.length);
	if (!raft.members.progress.has(raft.id)) throw new ProposalDropped('removed from the cluster');
	if (raft.leadTransferee !== NONE) throw new ProposalDropped('leadership transfer in progress');
	const last = raft.log.lastIndex();
	const accepted = entries.map((entry, i): Entry => {
		if (entry.type === 'normal') return entry;
		// If another membership change is pending, replace this change with an empty entry. Concurrent changes could create
		// two disjoint majorities.
		if (raft.pendingConfIndex > raft.log.applied) return { type: 'normal', term: 0, index: 0, data: null };
		raft.pendingConfIndex = last + 1 + i;
		return entry;
	});
	raft.appendEntries(accepted);
	bcastAppend(raft);
}

function handleAppendRejected(raft: Raft, message: Message, progress: Progress): void {
	const { from, index = 0, logTerm = 0, rejectHint = 0 } = message;
	// Starting at the follower's hint, skip back over our entries whose term is greater than `logTerm`, because they
	// can't match.
	const hint = logTerm > 0 ? raft.log.findConflictByTerm(rejectHint, logTerm).index : rejectHint;
	// After a restore, two logs can differ in committed entries, so that no append ever matches. etcd/raft then probes
	// again at once, without end. We wait for the next heartbeat, because the simulation couldn't keep up.
	const hasDiverged =
		progress.state === 'probe' && index > 0 && index === progress.match && index === progress.next - 1;
	if (hasDiverged) return raft.ignore(message, 'its committed entries differ');
	if (!progress.maybeDecrease(index, hint)) return raft.ignore(message, 'stale');
	if (progress.state === 'replicate') progress.becomeProbe();
	sendAppend(raft, from);
}

function handleAppendAcknowledged(raft: Raft, message: Message, progress: Progress): void {
	const { from, index = 0 } = message;
	// A probe has succeeded even if the acknowledgement doesn't advance `match`.
	const isProbeAnswered = progress.state === 'probe' && progress.match === index;
	if (!progress.maybeUpdate(index) && !isProbeAnswered) return;

	switch (progress.state) {
		case 'probe':
			progress.becomeReplicate();
			break;
		case 'snapshot':
			// Resume replication as soon as the follower's next entry is in our log, regardless of which snapshot it applied.
			if (progress.match + 1 >= raft.log.firstIndex()) {
				progress.becomeProbe();
				progress.becomeReplicate();
			}
			break;
		case 'replicate':
			progress.freeInflight(index);
	}

	if (raft.maybeCommit()) {
		bcastAppend(raft);
	} else if (from !== raft.id && progress.canBumpCommit(raft.log.committed)) {
		// Send the latest commit index now, so that the follower doesn't have to wait for the next heartbeat.
		sendAppend(raft, from);
	}
	if (from === raft.id) return;
	// Send as many appends as the in-flight window now allows.
	while (maybeSendAppend(raft, from, false));
	if (from === raft.leadTransferee && progress.match === raft.log.lastIndex()) sendTimeoutNow(raft, from);
}

function handleHeartbeatResponse(raft: Raft, message: Message, progress: Progress): void {
	progress.recentActive = true;
	progress.appendPaused = false;
	// Send an append if the follower is behind (it is empty if the in-flight window is full). Also send one if the
	// follower is being probed, so that its acknowledgement can end the probe state.
	if (progress.match < raft.log.lastIndex() || progress.state === 'probe') sendAppend(raft, message.from);
}

function handleSnapshotStatus(raft: Raft, message: Message, progress: Progress): void {
	if (progress.state !== 'snapshot') return raft.ignore(message, 'no snapshot on its way');
	if (message.reject) progress.pendingSnapshot = 0;
	progress.becomeProbe();
	// Pause appends. After a successful snapshot, we wait for its acknowledgement. After a failure, we wait for a
	// heartbeat response before retrying.
	progress.appendPaused = true;
}

/** Starts transferring leadership to `message.from` (Raft thesis, §3.10). */
function handleTransfer(raft: Raft, message: Message, progress: Progress): void {
	const { from: successor } = message;
	if (successor === raft.leadTransferee) return raft.ignore(message, 'transfer to it is in progress');
	raft.leadTransferee = NONE;
	if (successor === raft.id) return raft.ignore(message, 'already leader');
	// Reset the timer, because the transfer must finish within one election timeout.
	raft.resetElectionTimer();
	raft.leadTransferee = successor;
	if (progress.match === raft.log.lastIndex()) sendTimeoutNow(raft, successor);
	else sendAppend(raft, successor);
}
