export { runResult } from './result.ts';
export { runVote } from './vote.ts';
export { runWorker } from './worker.ts';
