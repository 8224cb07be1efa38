import { Late } from '../../ui/loading/late.svelte.ts';

/** What the Share menu offers. */
export const SHARE_MENU = new Late(() => import('./ShareMenu.svelte'));
