import type { Command } from '../command.ts';
import { ls as nodeLs } from './node/ls.ts';
import { ls as serviceLs } from './service/ls.ts';

/**
 * The list commands that users typically run first in a swarm. They need the table formatter, so they load after
 * first-commands.ts.
 */
export const FIRST_LISTS: readonly Command[] = [nodeLs, serviceLs];
