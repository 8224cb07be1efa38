import { Lazy } from '../../ui/loading/lazy.svelte.ts';

/**
 * ID of the live class, or undefined if this page isn't served by `swarmlab class`. `LIVE` is only loaded if the ID is
 * set.
 */
export const liveClass = typeof document === 'undefined' ? undefined : document.documentElement.dataset['class'];
export const LIVE = new Lazy(() => import('./live.ts'));
