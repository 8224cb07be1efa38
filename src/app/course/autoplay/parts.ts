import { Late } from '../../ui/loading/late.svelte.ts';

/** What plays commands for the learner. */
export const PLAYING = new Late(() => import('./finish-step.ts'));
/** What looks at how far the learner has got in a step. */
export const LEFT_OVER = new Late(() => import('./left-over.ts'));
