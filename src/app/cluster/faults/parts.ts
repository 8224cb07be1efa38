import { Late } from '../../ui/loading/late.svelte.ts';

/** Lists what is broken, cuts the network by a line, and lets people choose values. It's loaded when somebody wants to, or when something is broken. */
export const BREAKING = new Late(() => import('./breaking.ts'));
export const MARK_MENU = new Late(() => import('./MarkMenu.svelte'));
