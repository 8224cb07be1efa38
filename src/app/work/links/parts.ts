import { Lazy } from '../../ui/loading/late.svelte.ts';

export const LINK_MAKER = new Lazy(() => import('./make-link.ts'));
