/** Starts elections and handles vote requests (Raft paper, §5.2 and §5.4.1). */
import { NONE } from './message.ts';
import type { Message } from './message.ts';
import type { Raft } from './raft.ts';

/** Starts an election, if this member is eligible to campaign. */
export function hup(raft: Raft, why: string): void {
	const reason = whyNotCampaign(raft);
	if (reason !== undefined) {
		raft.ignore({ type: 'MsgHup', from: raft.id, to: raft.id, term: 0 }, reason);
		return;
	}
	raft.becomeCandidate(why);
	const { id: from, term } = raft;
	const { term: logTerm, index } = raft.log.lastEntryId();
	for (const to of raft.members.voters) {
		if (to === from) {
			// Send our own vote as a message, so that it only counts once it has been persisted.
			raft.send({ type: 'MsgVoteResp', from, to, term });
			continue;
		}
		const request: Message = { type: 'MsgVote', from, to, term, logTerm, index };
		raft.send(why === 'transfer' ? { ...request, context: 'transfer' } : request);
	}
}

function whyNotCampaign(raft: Raft): string | undefined {
	if (raft.role === 'leader') return 'already leader';
	if (!raft.members.progress.has(raft.id)) return 'not a member';
	if (raft.log.unstable.snapshot) return 'snapshot not written yet';
	// Don't campaign with an unapplied membership change, because our list of voters may be outdated.
	if (hasUnappliedConfChange(raft)) return 'membership change not applied yet';
	return undefined;
}

function hasUnappliedConfChange({ log }: Raft): boolean {
	if (log.applied >= log.committed) return false;
	const lo = Math.max(log.applied + 1, log.firstIndex());
	const entries = log.slice(lo, log.committed + 1, Number.MAX_SAFE_INTEGER) ?? [];
	return entries.some((entry) => entry.type === 'confChange');
}

/**
 * Handles a vote request. A member votes once per term, for the first candidate whose log is at least as up to date as
 * its own (Raft paper, §5.2 and §5.4.1).
 */
export function handleVoteRequest(raft: Raft, message: Message): void {
	const { from, term } = message;
	const why = whyNotGrant(raft, message);
	if (why === undefined) {
		// Reset the timer only when granting the vote. Otherwise, a candidate that can't win could keep others from
		// campaigning.
		raft.resetElectionTimer();
		raft.vote = from;
	}
	raft.config.trace?.({
		type: 'vote',
		candidate: from,
		term,
		granted: why === undefined,
		why: why ?? 'log is up to date'
	});
	const response: Message = { type: 'MsgVoteResp', from: raft.id, to: from, term: raft.term };
	raft.send(why === undefined ? response : { ...response, reject: true });
}

function whyNotGrant(raft: Raft, { from, logTerm = 0, index = 0 }: Message): string | undefined {
	if (raft.vote !== from) {
		if (raft.vote !== NONE) return `already voted for ${raft.vote}`;
		if (raft.lead !== NONE) return `follows ${raft.lead}`;
	}
	if (!raft.log.isUpToDate({ term: logTerm, index })) {
		const ours = raft.log.lastEntryId();
		return `own log is newer: ${ours.term}/${ours.index}, not ${logTerm}/${index}`;
	}
	return undefined;
}
