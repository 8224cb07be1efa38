import { Lazy } from '../ui/loading/lazy.svelte.ts';

export const EDITOR_PANE = new Lazy(() => import('./EditorPane.svelte'));
export const VIM = new Lazy(() => import('./vim.ts'));
