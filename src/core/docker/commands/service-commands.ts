import '../rare-flag-types.ts';
import type { Command } from '../command.ts';
import { create } from './service/create.ts';
import { ls } from './service/ls.ts';
import { ps } from './service/ps.ts';
import { rm } from './service/rm.ts';
import { scale } from './service/scale.ts';

/** The commands for the first services. */
export const SERVICE_COMMANDS: readonly Command[] = [create, ls, ps, rm, scale];
