export { default as RaftBeliefs } from './RaftBeliefs.svelte';
export { default as RaftLog } from './RaftLog.svelte';
