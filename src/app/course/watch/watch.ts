export { openWatch } from './lesson-watch.svelte.ts';
export { default as Watch } from './Watch.svelte';
