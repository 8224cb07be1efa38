export { RegistrySession } from '../../engine/registry/session.ts';
export { runRegistry } from './server.ts';
