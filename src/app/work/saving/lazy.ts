import { Lazy } from '../../ui/loading/lazy.svelte.ts';

/** The code that reads recordings from files and from storage. */
export const RECORDINGS = new Lazy(() => import('./recordings.ts'));

/** The code that saves attempts for assignments. */
export const ATTEMPTS = new Lazy(() => import('./attempts.ts'));
