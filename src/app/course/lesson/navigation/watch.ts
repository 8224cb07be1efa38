export { openWatch } from '../../watch/open-watch.ts';
export { default as WatchFoot } from './WatchFoot.svelte';
