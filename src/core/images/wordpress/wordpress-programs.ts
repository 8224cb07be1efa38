export { runApache, runFpm } from './apache.ts';
export { runEntrypoint } from './entrypoint.ts';
