import type { Session } from '../../../simulation/session/session.svelte.ts';

/** The fix has passed on a copy, which was given more time. Here, the outage isn't over yet. */
export function isRecovering({ facts }: Session): boolean {
	void facts.version;
	const fixedAt = facts.presentLesson?.moments?.fixed ?? -1;
	return [...facts.present.cluster.visitors.values()].some(
		({ everyMs, tally }) => everyMs > 0 && tally.isFailing && tally.since <= fixedAt
	);
}
