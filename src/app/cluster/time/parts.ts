import { Late } from '../../ui/loading/late.svelte.ts';

/** The time bar in words. */
export const TIMELINE_TEXT = new Late(() => import('./TimelineText.svelte'));
/** The tree of a session's branches, and two of them side by side. */
export const BRANCHES = new Late(() => import('./branches/Compare.svelte'));
