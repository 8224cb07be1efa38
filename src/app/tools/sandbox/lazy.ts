import { Lazy } from '../../ui/loading/lazy.svelte.ts';

export const EXAMPLE_FILES = new Lazy(() => import('../../../common/example-stacks.ts'));
/** The bar that suggests example stacks in a new sandbox. */
export const SUGGESTIONS = new Lazy(() => import('./Suggestions.svelte'));
