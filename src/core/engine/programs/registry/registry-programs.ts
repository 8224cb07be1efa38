export { RegistrySession } from '../../registry/session.ts';
export { runRegistry } from './server.ts';
