import type { Command } from '../command.ts';
import { init as swarmInit } from './swarm/init.ts';
import { joinToken as swarmJoinToken } from './swarm/join-token.ts';
import { join as swarmJoin } from './swarm/join.ts';

/** The commands that users typically run first. These commands can run before the full command tree has loaded. */
export const FIRST_COMMANDS: readonly Command[] = [swarmInit, swarmJoin, swarmJoinToken];
