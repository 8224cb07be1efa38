import { Lazy } from '../../ui/loading/lazy.svelte.ts';

/** Lazy module that runs a step's commands for the learner. */
export const AUTOPLAY = new Lazy(() => import('./finish-step.ts'));
/** Lazy module that keeps the learner's files when the page goes back, or runs a solution. */
export const OWN_WORK = new Lazy(() => import('./own-work.ts'));
/** Lazy module that finds the work remaining in a step. */
export const GUIDANCE = new Lazy(() => import('./guidance.ts'));
/** Lazy module that finds what's in the learner's way. It's separate, so that Next doesn't wait for it. */
export const OBSTACLES = new Lazy(() => import('./obstacles.ts'));
