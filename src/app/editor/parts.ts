import { Late } from '../loading/late.svelte.ts';

export const EDITOR_PANE = new Late(() => import('./EditorPane.svelte'));
