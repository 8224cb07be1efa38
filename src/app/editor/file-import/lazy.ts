import { Lazy } from '../../ui/loading/lazy.svelte.ts';

export const FILE_IMPORT = new Lazy(() => import('./import-files.ts'));
