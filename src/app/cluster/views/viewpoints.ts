export { managerView } from '../../../core/view/perspectives/manager-view.ts';
export { default as SeenBy } from './SeenBy.svelte';
export { incidentView } from '../../../core/view/perspectives/incident-view.ts';
export { default as ViewerNote } from './ViewerNote.svelte';
