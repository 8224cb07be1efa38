// Entry point of the lazy module for standalone Swarm.
export { swarmProgram } from './program/swarm.ts';
export { openHub } from './services/open-hub.ts';
export { DiscoveryService } from './services/discovery-service.ts';
