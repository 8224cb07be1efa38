// Exports the parts of the simulation and fuzzer that build.ts bundles with seeded bugs.

export { readRecording } from '../../../../../src/core/world/recording.ts';
export { World } from '../../../../../src/core/world/world.ts';
export { loadLanguages } from '../../../../../src/languages/all.ts';
export { fuzzCluster, Tally } from '../fuzz-cluster.ts';
export { live } from '../live.ts';
export { planOf } from '../plan.ts';
export { watchedRecording } from '../watch.ts';
