import { Late } from '../../ui/loading/late.svelte.ts';

export const EXAMPLE_FILES = new Late(() => import('./examples.ts'));
/** For a sandbox in which nothing is running yet. */
export const SUGGESTIONS = new Late(() => import('./Suggestions.svelte'));
