import { Lazy } from '../../ui/loading/lazy.svelte.ts';

/**
 * The fault list, the partition tool and the value dialog. They're loaded on first use, or as soon as a fault is
 * active.
 */
export const FAULT_TOOLS = new Lazy(() => import('./fault-tools.ts'));
export const MARK_MENU = new Lazy(() => import('./MarkMenu.svelte'));
