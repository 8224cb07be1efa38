import { Lazy } from '../../ui/loading/lazy.svelte.ts';

export const LINK_MAKER = new Lazy(() => import('./make-link.ts'));
