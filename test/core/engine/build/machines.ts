import type { ScriptedImage } from '../../../../src/core/images/scripted/scripted-image.ts';
import { DEFAULT_ERA, type EraId } from '../../../../src/core/era/era.ts';
import { DEFAULT_NETWORK, numberedMachines } from '../../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION } from '../../../../src/core/world/recording.ts';
import { World } from '../../../../src/common/eager-world.ts';
import { run } from '../../../real/replay/play.ts';

interface Machines {
	/** Runs a command line on mgr1, or on the given machine. */
	sh: (command: string, machine?: string) => { stdout: string; stderr: string; code: number };
	wait: (seconds: number) => void;
	notes: () => string;
}

/** Starts a swarm with one manager and the given number of workers. */
export function machines(era: EraId = DEFAULT_ERA, workers = 0, images: ScriptedImage[] = []): Machines {
	const world = new World({
		version: RECORDING_VERSION,
		seed: 1,
		era,
		cluster: { machines: numberedMachines(1, workers), formed: true, network: DEFAULT_NETWORK, images },
		lesson: '',
		inputs: [],
		end: 0
	});
	return {
		sh: (command, machine = 'mgr1') => run(world, machine, command),
		wait: (seconds) => void world.sim.runUntil(world.sim.now + seconds * 1000),
		notes: () => world.sim.notes.all().join('\n')
	};
}
