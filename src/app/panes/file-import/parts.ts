import { Lazy } from '../../ui/loading/lazy.svelte.ts';

export const GIVEN_FILES = new Lazy(() => import('./give-files.ts'));
