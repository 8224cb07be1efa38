import { Lazy } from '../../ui/loading/lazy.svelte.ts';

/** ID of the class, if `swarmlab class` has served this page. No other page loads the part below. */
export const liveClass = typeof document === 'undefined' ? undefined : document.documentElement.dataset['class'];
export const LIVE = new Lazy(() => import('./live.ts'));
