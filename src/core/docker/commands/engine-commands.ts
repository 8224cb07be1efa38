import type { Command } from '../command.ts';
import { info as systemInfo } from './system/info.ts';
import { version as systemVersion } from './system/version.ts';

/** The commands that ask an engine about itself. */
export const ENGINE_COMMANDS: readonly Command[] = [systemInfo, systemVersion];
