import { Lazy } from '../../ui/loading/lazy.svelte.ts';

/** Lazy module with the dialog that saves a session's diagram or story as a picture. */
export const SESSION_PICTURE = new Lazy(() => import('./save-session.ts'));
