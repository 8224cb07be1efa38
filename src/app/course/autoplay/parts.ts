import { Lazy } from '../../ui/loading/lazy.svelte.ts';

/** What plays commands for the learner. */
export const PLAYING = new Lazy(() => import('./finish-step.ts'));
/** What looks at how far the learner has got in a step. */
export const LEFT_OVER = new Lazy(() => import('./left-over.ts'));
