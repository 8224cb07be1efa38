import { Lazy } from '../../ui/loading/lazy.svelte.ts';

/** What terminals have below them on phones, and how they show up there while the lesson is in view. */
export const SMALL_SCREEN = new Lazy(() => import('./small-screen.ts'));
/** The buttons for what's beyond a terminal's edges. */
export const BEYOND = new Lazy(() => import('./Beyond.svelte'));
export const WAITING_NOTES = new Lazy(() => import('./waiting-notes.ts'));
export const DRILL_REPORT = new Lazy(() => import('../../tools/drill/ReportButton.svelte'));
export const ERROR_OFFER = new Lazy(() => import('./ErrorOffer.svelte'));
export const CATCHING_UP = new Lazy(() => import('./CatchingUp.svelte'));
