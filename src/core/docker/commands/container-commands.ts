import '../rare-flag-types.ts';
import type { Command } from '../command.ts';
import { create as containerCreate } from './container/create.ts';
import { exec as containerExec } from './container/exec.ts';
import { inspect as containerInspect } from './container/inspect.ts';
import { kill as containerKill } from './container/kill.ts';
import { logs as containerLogs } from './container/logs.ts';
import { ls as containerLs } from './container/ls.ts';
import { restart as containerRestart } from './container/restart.ts';
import { rm as containerRm } from './container/rm.ts';
import { run as containerRun } from './container/run.ts';
import { start as containerStart } from './container/start.ts';
import { stop as containerStop } from './container/stop.ts';
import { inspect as systemInspect } from './system/inspect.ts';

/** The everyday commands for containers. */
export const CONTAINER_COMMANDS: readonly Command[] = [
	containerCreate,
	containerExec,
	containerInspect,
	containerKill,
	containerLogs,
	containerLs,
	containerRestart,
	containerRm,
	containerRun,
	containerStart,
	containerStop,
	systemInspect
];
