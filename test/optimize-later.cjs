// Preloaded into tests and linters. V8 optimizes hot functions in the background, which often doesn't pay off when all cores are
// busy. On Node 20, this flag makes V8 wait about seven times as long before optimizing. Other versions keep their defaults.
const { setFlagsFromString } = require('node:v8');
const { isMainThread } = require('node:worker_threads');

if (isMainThread && process.versions.node.startsWith('20.')) setFlagsFromString('--interrupt-budget=500000');
