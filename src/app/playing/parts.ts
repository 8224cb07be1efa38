import { Late } from '../loading/late.svelte.ts';

/** What plays commands for the learner. */
export const PLAYING = new Late(() => import('./finish-step.ts'));
