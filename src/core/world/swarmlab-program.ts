import { Late } from '../sim/late.ts';
import type { Process } from '../sim/process.ts';
import type { Program, Sys } from '../sim/sys.ts';
import type { World } from './world.ts';

/** The drill makes worlds of its own, so it's above this folder (drill/command.ts). */
export const drillCode = new Late<{ drillCommand(sys: Sys, world: World): Process<number> }>('the fire drill');

/** `swarmlab drill` on every machine, as if the package were installed there. */
export function swarmlabProgram(world: World): Program {
	return {
		name: 'swarmlab',
		*run(sys) {
			return yield* (yield* drillCode.load()).drillCommand(sys, world);
		}
	};
}
