import { Lazy } from '../../../ui/loading/lazy.svelte.ts';

/** Lazy module with the dialog that saves a project as a folder. */
export const FOLDER_DIALOG = new Lazy(() => import('./save-folder.ts'));
