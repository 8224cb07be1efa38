import type { Moment, Story } from '../../../core/view/moments/story.ts';

/** How long the live diagram points out a moment, in real ms. */
const STAYS_MS = 4000;
/** At a higher speed, moments stay for no more virtual time than at this one, because they'd be long out of date. */
const MAX_SPEED = 4;

/** Returns the moments of a story that have only just happened, oldest first. */
export function recentMoments(story: Story | undefined, now: number, speed: number): Moment[] {
	const since = now - STAYS_MS * Math.min(MAX_SPEED, Math.max(1, speed));
	return story?.moments.filter(({ at }) => at.t > since) ?? [];
}
