import { Lazy } from '../../ui/loading/lazy.svelte.ts';

export const LINK_BUILDER = new Lazy(() => import('./make-link.ts'));
