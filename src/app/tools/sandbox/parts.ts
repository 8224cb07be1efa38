import { Late } from '../../ui/loading/late.svelte.ts';

export const EXAMPLE_FILES = new Late(() => import('./examples.ts'));
/** The bar that suggests example stacks in a new sandbox. */
export const SUGGESTIONS = new Late(() => import('./Suggestions.svelte'));
