import { Lazy } from '../../ui/loading/lazy.svelte.ts';

export const SHARE_MENU = new Lazy(() => import('./ShareMenu.svelte'));
