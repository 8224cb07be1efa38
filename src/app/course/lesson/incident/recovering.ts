import type { Session } from '../../../simulation/session/session.svelte.ts';

/**
 * Returns true if the fix has passed but requests to the original cluster are still failing. This happens because the
 * tested copy was simulated further ahead.
 */
export function isRecovering({ facts }: Session): boolean {
	const fixedAt = facts.presentLesson?.moments?.fixed ?? -1;
	return [...facts.present.cluster.visitors.values()].some(
		({ everyMs, tally }) => everyMs > 0 && tally.isFailing && tally.since <= fixedAt
	);
}
