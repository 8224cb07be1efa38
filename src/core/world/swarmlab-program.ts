import { LazyModule } from '../sim/lazy.ts';
import type { Process } from '../sim/process.ts';
import type { Program, Sys } from '../sim/sys.ts';
import type { World } from './world.ts';

/**
 * Implemented in drill/command.ts. The type is spelled out here because `drill` imports `world`, and importing it back
 * would create a cycle.
 */
export const drillModule = new LazyModule<{ drillCommand(sys: Sys, world: World): Process<number> }>('the fire drill');

/** Creates the `swarmlab` command, which provides `swarmlab drill` on the simulated machines. */
export function swarmlabProgram(world: World): Program {
	return {
		name: 'swarmlab',
		*run(sys) {
			return yield* (yield* drillModule.load()).drillCommand(sys, world);
		}
	};
}
