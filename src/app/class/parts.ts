import { Late } from '../ui/loading/late.svelte.ts';

export const PROGRESS_FILE = new Late(() => import('./save-progress.ts'));
export const CODE_DIALOG = new Late(() => import('./CodeDialog.svelte'));
export const QR_CODES = new Late(() => import('uqr'));
export const UPLOADS = new Late(() => import('../../classroom/uploads/read-uploads.ts'));
export const NAME_EDITOR = new Late(() => import('./NameEditor.svelte'));
