/** Quorum calculations for elections and commits. */
import type { PeerId } from './message.ts';

export function majority(members: number): number {
	return Math.floor(members / 2) + 1;
}

/** The commit index of an empty configuration. It is effectively infinite, so that it never blocks a commit. */
export const MAX_INDEX = Number.MAX_SAFE_INTEGER;

/**
 * Returns the highest index that a majority has acknowledged. Voters that haven't responded count as index 0.
 *
 * Source: etcd/raft quorum/majority.go, CommittedIndex.
 */
export function committedIndex(voters: readonly PeerId[], acked: (voter: PeerId) => number | undefined): number {
	if (voters.length === 0) return MAX_INDEX;
	const indexes = voters.map((voter) => acked(voter) ?? 0).sort((a, b) => b - a);
	// The indexes are in descending order, so the nth index has been reached by at least n voters.
	return indexes[majority(voters.length) - 1]!;
}

export type VoteResult = 'won' | 'lost' | 'pending';

/**
 * Returns the outcome of an election. It is lost once a majority is no longer possible. An empty configuration always
 * wins.
 */
export function voteResult(voters: readonly PeerId[], votes: ReadonlyMap<PeerId, boolean>): VoteResult {
	if (voters.length === 0) return 'won';
	const { granted, rejected } = countVotes(voters, votes);
	const needed = majority(voters.length);
	if (granted >= needed) return 'won';
	return voters.length - rejected >= needed ? 'pending' : 'lost';
}

/** Counts granted and rejected votes, ignoring votes from non-members. */
export function countVotes(
	voters: readonly PeerId[],
	votes: ReadonlyMap<PeerId, boolean>
): { granted: number; rejected: number } {
	let granted = 0;
	let rejected = 0;
	for (const voter of voters) {
		const vote = votes.get(voter);
		if (vote === true) granted++;
		else if (vote === false) rejected++;
	}
	return { granted, rejected };
}
