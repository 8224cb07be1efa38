/** Sends entries, heartbeats and snapshots from the leader to its followers. */
import { LogLost } from './errors.ts';
import { invariant } from './invariant.ts';
import type { Entry, Message, PeerId } from './message.ts';
import type { Progress } from './progress.ts';
import type { Raft } from './raft.ts';

const NO_ENTRIES: readonly Entry[] = [];

export function bcastAppend(raft: Raft): void {
	for (const id of raft.members.voters) if (id !== raft.id) sendAppend(raft, id);
}

export function bcastHeartbeat(raft: Raft): void {
	for (const [to, progress] of raft.members.progress) {
		if (to === raft.id) continue;
		// Cap the commit index at `match`, because the follower's later entries may conflict with ours.
		const commit = Math.min(progress.match, raft.log.committed);
		raft.send({ type: 'MsgHeartbeat', from: raft.id, to, term: raft.term, commit });
		progress.sentCommit = commit;
	}
}

/** Sends the follower its missing entries. If there are none, sends an empty append with the commit index. */
export function sendAppend(raft: Raft, to: PeerId): void {
	maybeSendAppend(raft, to, true);
}

/** Sends an append or a snapshot, if flow control allows it. Returns true if a message was sent. */
export function maybeSendAppend(raft: Raft, to: PeerId, evenIfEmpty: boolean): boolean {
	const progress = raft.members.progress.get(to);
	invariant(progress !== undefined, 'append to %s, who is no member', to);
	if (progress.isPaused) return false;

	const { log } = raft;
	const index = progress.next - 1;
	const logTerm = log.term(index);
	// The preceding entry has been compacted, or lost with our disk, so the follower needs a snapshot.
	if (logTerm === undefined) return maybeSendSnapshot(raft, to, progress);

	// If the in-flight window is full, send an empty append. Its response frees the window, which would otherwise stay
	// full forever if all in-flight messages were lost.
	const isFull = progress.state === 'replicate' && progress.isInflightFull;
	const entries = isFull ? NO_ENTRIES : log.entries(progress.next, raft.config.maxSizePerMsg);
	if (entries === undefined) return maybeSendSnapshot(raft, to, progress);
	if (entries.length === 0 && !evenIfEmpty) return false;

	const { committed: commit } = log;
	const message: Message = { type: 'MsgApp', from: raft.id, to, term: raft.term, logTerm, index, commit, entries };
	raft.send(message);
	progress.sentEntries(entries.length);
	progress.sentCommit = commit;
	return true;
}

function maybeSendSnapshot(raft: Raft, to: PeerId, progress: Progress): boolean {
	// Snapshots are large, so don't send one to an inactive follower.
	if (!progress.recentActive) return false;
	const snapshot = raft.log.snapshot();
	if (snapshot.index === 0 && progress.match > raft.log.lastIndex()) throw LogLost.onLeader();
	invariant(snapshot.index > 0, '%s needs a snapshot, but there is none', to);
	progress.becomeSnapshot(snapshot.index);
	raft.send({ type: 'MsgSnap', from: raft.id, to, term: raft.term, snapshot });
	return true;
}

export function sendTimeoutNow(raft: Raft, to: PeerId): void {
	raft.send({ type: 'MsgTimeoutNow', from: raft.id, to, term: raft.term });
}
