import { Late } from '../../ui/loading/late.svelte.ts';

/** xterm, and how terminals look and work. */
export const TERMINAL = new Late(() => import('./live-screens.ts'));
/** How wide terminals draw characters that English has none of. */
export const CHARACTER_WIDTHS = new Late(() => import('@xterm/addon-unicode11'));
