import { Late } from '../../ui/loading/late.svelte.ts';

/** Makes the link to a session. */
export const LINK_MAKER = new Late(() => import('./make-link.ts'));
