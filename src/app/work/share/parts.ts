import { Lazy } from '../../ui/loading/late.svelte.ts';

export const SHARE_MENU = new Lazy(() => import('./ShareMenu.svelte'));
