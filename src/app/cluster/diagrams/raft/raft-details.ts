export { default as RaftBeliefs } from './RaftBeliefs.svelte';
export { default as RaftLog } from './RaftLog.svelte';
export { default as RaftStill } from './RaftStill.svelte';
