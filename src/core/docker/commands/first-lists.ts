import type { Command } from '../command.ts';
import { ls as nodeLs } from './node/ls.ts';
import { ls as serviceLs } from './service/ls.ts';

/** What people type first in a swarm. Their tables need Go's templates, so they come just after first-commands.ts. */
export const FIRST_LISTS: readonly Command[] = [nodeLs, serviceLs];
