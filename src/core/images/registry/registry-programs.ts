export { runRegistry } from './server.ts';
