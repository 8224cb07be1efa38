/** Applies membership changes to a running cluster, one at a time (Raft thesis, §4). */
import { changeMembers, initialProgress } from './confchange.ts';
import type { Configuration } from './confchange.ts';
import { NONE } from './message.ts';
import type { ConfChange, ConfState } from './message.ts';
import type { Raft } from './raft.ts';
import { bcastAppend, maybeSendAppend } from './replicate.ts';

/**
 * Applies a committed membership change. Unlike in the Raft paper, changes take effect when applied rather than when
 * appended, so they never need to be undone.
 */
export function applyConfChange(raft: Raft, change: ConfChange): ConfState {
	const { voters, progress } = raft.members;
	const newProgress = () => initialProgress(raft.log.lastIndex(), raft.config.maxInflight);
	return switchToConfig(raft, changeMembers({ voters, progress }, [change], newProgress));
}

export function switchToConfig(raft: Raft, { voters, progress }: Configuration): ConfState {
	raft.members.voters = voters;
	raft.members.progress = progress;
	raft.config.trace?.({ type: 'config', voters });
	const confState: ConfState = { voters };
	// Only a leader that is still a member has more to do. A removed leader keeps its role until it is replaced or
	// stopped.
	if (raft.role !== 'leader' || !progress.has(raft.id)) return confState;

	if (raft.maybeCommit()) {
		// The new quorum has committed more entries, so notify the followers.
		bcastAppend(raft);
	} else {
		// Probe any new member now, instead of waiting for the next heartbeat.
		for (const id of voters) if (id !== raft.id) maybeSendAppend(raft, id, false);
	}
	if (!progress.has(raft.leadTransferee)) raft.leadTransferee = NONE;
	return confState;
}
