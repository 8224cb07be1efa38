import { Late } from '../../ui/loading/late.svelte.ts';

/** Reads recordings: from files, and those that the browser has stored. */
export const RECORDINGS = new Late(() => import('./recordings.ts'));

/** Keeps what a learner hands in. */
export const ATTEMPTS = new Late(() => import('./attempts.ts'));
