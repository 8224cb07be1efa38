/**
 * Computes the new configuration after a membership change, without side effects.
 *
 * Only one voter may change at a time, so that old and new majorities always overlap (Raft thesis, §4.1). Joint
 * consensus and learners aren't modelled. Source: etcd/raft confchange/confchange.go.
 */
import { ConfChangeRefused } from './errors.ts';
import { compareIds, NONE } from './message.ts';
import type { ConfChange, PeerId } from './message.ts';
import { Progress } from './progress.ts';

export interface Configuration {
	/** The voters' IDs in ascending numeric order. `progress` has the same order. */
	readonly voters: readonly PeerId[];
	readonly progress: ReadonlyMap<PeerId, Progress>;
}

/**
 * Returns the configuration with all changes applied. Existing members keep their progress.
 * @param newProgress creates the progress of an added member
 * @throws ConfChangeRefused if no voters would remain, or more than one voter would change
 */
export function changeMembers(
	before: Configuration,
	changes: readonly ConfChange[],
	newProgress: () => Progress
): Configuration {
	const progress = new Map(before.progress);
	for (const { type, nodeId } of changes) {
		if (nodeId === NONE) continue; // the application canceled this change
		if (type === 'removeNode') progress.delete(nodeId);
		else if (type === 'addNode' && !progress.has(nodeId)) progress.set(nodeId, newProgress());
		// 'updateNode' needs no handling, because it only changes application data.
	}
	if (progress.size === 0) throw new ConfChangeRefused('removed all voters');

	const joined = [...progress.keys()].filter((id) => !before.progress.has(id)).length;
	const left = before.voters.filter((id) => !progress.has(id)).length;
	if (joined + left > 1) throw new ConfChangeRefused('more than one voter changed without entering joint config');
	return sorted(progress);
}

/** Builds the configuration from a snapshot's voters, with new progress for each voter. */
export function restoreMembers(voters: readonly PeerId[], newProgress: () => Progress): Configuration {
	return sorted(new Map(voters.map((id) => [id, newProgress()])));
}

/**
 * Creates the progress of a new member. It starts as recently active, so that CheckQuorum doesn't make the leader step
 * down before the member can respond.
 */
export function initialProgress(lastIndex: number, maxInflight: number): Progress {
	const progress = new Progress(0, Math.max(lastIndex, 1), maxInflight);
	progress.recentActive = true;
	return progress;
}

function sorted(progress: ReadonlyMap<PeerId, Progress>): Configuration {
	const entries = [...progress].sort(([a], [b]) => compareIds(a, b));
	return { voters: entries.map(([id]) => id), progress: new Map(entries) };
}
