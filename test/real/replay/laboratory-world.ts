import { eraOf } from '../../../src/core/era/eras.ts';
import { DEFAULT_NETWORK, numberedMachines } from '../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION } from '../../../src/core/world/recording.ts';
import { World } from '../../../src/common/eager-world.ts';
import { laboratoryImages, loadImages } from './laboratory.ts';

/**
 * Creates a simulated copy of the real cluster behind test/real/recordings: three managers, three workers and their images. If
 * `formed` is true, they start as a swarm.
 */
export function laboratoryWorld(seed: number, formed: boolean): World {
	const world = new World(
		{
			version: RECORDING_VERSION,
			// Disable the client's startup delay, because the recorded start times of commands already include it.
			commandsTakeTimeFrom: Infinity,
			seed,
			era: '20.10',
			cluster: { machines: numberedMachines(3, 3), formed, network: DEFAULT_NETWORK },
			lesson: '',
			inputs: [],
			end: 0
		},
		laboratoryImages(eraOf('20.10').epochMs - 600_000)
	);
	loadImages(world.machines, world.registry);
	return world;
}
