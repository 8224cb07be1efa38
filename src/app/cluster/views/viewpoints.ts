export { managerView } from '../../../core/view/believed.ts';
export { default as SeenBy } from './SeenBy.svelte';
export { incidentView } from '../../../core/view/veiled.ts';
export { default as ViewerNote } from './ViewerNote.svelte';
