import { hasLeft } from '../../core/view/has-left.ts';
import type { RaftViewModel } from '../../core/view/raft/raft.ts';
import type { ClusterTexts } from '../en/cluster.ts';

/** Explains the managers that are missing although no fault shows it: those that have left, or haven't reconnected. */
export function absenceNotes(view: RaftViewModel, { raft: t }: ClusterTexts, isAsked: boolean): string[] {
	const left = view.managers
		.map(({ machine }) => machine)
		.filter((machine) => {
			const row = view.replicas.nodeRows.findLast(({ mark }) => mark.machine === machine);
			return !isAsked && row !== undefined && hasLeft(row);
		});
	const isWhole = !view.partition && view.troubles.length === 0 && view.seenBy === '';
	const apart = view.managers.filter(({ role, reachable }) => isWhole && role !== 'stopped' && !reachable);
	const isStanding = !isAsked && apart.every(({ role }) => role === 'candidate');
	return [
		...(left.length > 0 ? [t.stillCounts(left)] : []),
		...(apart.length > 0
			? [
					t.reconnecting(
						apart.map(({ machine }) => machine),
						isStanding
					)
				]
			: [])
	];
}
