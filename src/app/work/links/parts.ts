import { Late } from '../../ui/loading/late.svelte.ts';

export const LINK_MAKER = new Late(() => import('./make-link.ts'));
