import { Lazy } from '../../ui/loading/lazy.svelte.ts';

/** Lazy module that diagnoses the cluster of a sandbox or a post. */
export const WHY = new Lazy(() => import('./why.ts'));
