import { Lazy } from '../../ui/loading/lazy.svelte.ts';

export const CLEANED_FILES = new Lazy(() => import('./save-cleaned.ts'));
