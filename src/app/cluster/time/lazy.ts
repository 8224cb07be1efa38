import { Lazy } from '../../ui/loading/lazy.svelte.ts';

/** The timeline's text alternative. */
export const TIMELINE_TEXT = new Lazy(() => import('./TimelineText.svelte'));
/** The dialog that compares a session's history branches. */
export const BRANCHES = new Lazy(() => import('./branches/Compare.svelte'));
