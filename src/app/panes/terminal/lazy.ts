import { Lazy } from '../../ui/loading/lazy.svelte.ts';

/** The terminal components that only phones and tablets need. */
export const SMALL_SCREEN = new Lazy(() => import('./small-screen.ts'));
/** The scroll buttons for terminal output that's out of view. */
export const OVERFLOW_CONTROLS = new Lazy(() => import('./OverflowControls.svelte'));
export const WAITING_NOTES = new Lazy(() => import('./notes/waiting-notes.ts'));
export const DRILL_REPORT = new Lazy(() => import('../../tools/drill/ReportButton.svelte'));
export const ERROR_OFFER = new Lazy(() => import('./notes/ErrorOffer.svelte'));
export const CATCHING_UP = new Lazy(() => import('./CatchingUp.svelte'));
