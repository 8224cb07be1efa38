import { Late } from '../loading/late.svelte.ts';

/** What terminals have below them on phones, and how they show up there while the lesson is in view. */
export const SMALL_SCREEN = new Late(() => import('./small-screen.ts'));
export const GIVEN_FILES = new Late(() => import('./given/give-files.ts'));
