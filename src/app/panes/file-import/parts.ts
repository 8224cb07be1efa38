import { Lazy } from '../../ui/loading/late.svelte.ts';

export const GIVEN_FILES = new Lazy(() => import('./give-files.ts'));
