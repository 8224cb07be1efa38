import { Lazy } from '../../ui/loading/lazy.svelte.ts';

/** xterm, and how terminals look and work. */
export const TERMINAL = new Lazy(() => import('./live-screens.ts'));
/** How wide terminals draw characters that English has none of. */
export const CHARACTER_WIDTHS = new Lazy(() => import('@xterm/addon-unicode11'));
