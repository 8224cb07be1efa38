export { default as QuorumGauge } from './QuorumGauge.svelte';
export { default as RaftBeliefs } from './RaftBeliefs.svelte';
export { default as RaftLog } from './RaftLog.svelte';
