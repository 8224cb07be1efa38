import { Lazy } from '../ui/loading/lazy.svelte.ts';

export const PUZZLE_PANE = new Lazy(() => import('./puzzle/PuzzlePane.svelte'));
export const WHAT_IF = new Lazy(() => import('./what-if/WhatIf.svelte'));
