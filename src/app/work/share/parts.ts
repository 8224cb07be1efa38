import { Late } from '../../ui/loading/late.svelte.ts';

export const SHARE_MENU = new Late(() => import('./ShareMenu.svelte'));
