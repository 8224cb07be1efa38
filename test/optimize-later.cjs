// Preloaded into tests and linters. V8 optimizes hot functions on a spare core, but they keep all cores busy, and much of that work
// never pays off. This flag of Node 20 makes it wait about seven times as long. Other versions keep their defaults.
const { setFlagsFromString } = require('node:v8');
const { isMainThread } = require('node:worker_threads');

if (isMainThread && process.versions.node.startsWith('20.')) setFlagsFromString('--interrupt-budget=500000');
