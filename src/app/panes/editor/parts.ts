import { Late } from '../../ui/loading/late.svelte.ts';

export const EDITOR_PANE = new Late(() => import('./EditorPane.svelte'));
export const VIM = new Late(() => import('./vim.ts'));
