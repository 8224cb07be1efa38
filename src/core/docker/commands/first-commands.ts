import type { Command } from '../command.ts';
import { init as swarmInit } from './swarm/init.ts';
import { joinToken as swarmJoinToken } from './swarm/join-token.ts';
import { join as swarmJoin } from './swarm/join.ts';

/** What people type first. These don't wait for the other commands to load. */
export const FIRST_COMMANDS: readonly Command[] = [swarmInit, swarmJoin, swarmJoinToken];
