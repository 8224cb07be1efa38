import { Lazy } from '../ui/loading/lazy.svelte.ts';

/** xterm.js and the code that depends on it. */
export const TERMINAL = new Lazy(() => import('./live-screens.ts'));
/** Unicode 11 width tables, loaded when a terminal first prints characters such as CJK or emoji. */
export const CHARACTER_WIDTHS = new Lazy(() => import('@xterm/addon-unicode11'));
/** The code that finds and repairs a copied prompt or lookalike characters in a command. */
export const PUNCTUATION = new Lazy(() => import('./punctuation.ts'));
