/** Entry point of the bundle with seeded bugs (build.ts). */
export { readRecording } from '../../../../../src/core/world/recording.ts';
export { World } from '../../../../../src/core/world/world.ts';
export { loadLanguages } from '../../../../../src/languages/all.ts';
export { fuzzCluster, Tally } from '../fuzz-cluster.ts';
export { live } from '../live.ts';
export { planOf } from '../plan.ts';
export { watchedRecording } from '../watch.ts';
