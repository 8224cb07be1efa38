// All that a world installs of the standalone Swarm.
export { swarmProgram } from './program/swarm.ts';
export { openHub } from './services/open-hub.ts';
export { DiscoveryService } from './services/table.ts';
