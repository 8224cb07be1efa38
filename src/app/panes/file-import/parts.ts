import { Late } from '../../ui/loading/late.svelte.ts';

export const GIVEN_FILES = new Late(() => import('./give-files.ts'));
