import { Lazy } from '../../ui/loading/lazy.svelte.ts';

export const WATCH = new Lazy(() => import('./watch.ts'));
