import { eraOf } from '../../../src/core/era/eras.ts';
import { DEFAULT_NETWORK, numberedMachines } from '../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION } from '../../../src/core/world/recording.ts';
import { World } from '../../../src/common/eager-world.ts';
import { laboratoryImages, loadImages } from './laboratory.ts';

/** The six recorded machines with their images. If `formed`, they're already a swarm. */
export function laboratoryWorld(seed: number, formed: boolean): World {
	const world = new World(
		{
			version: RECORDING_VERSION,
			// Commands start at the recorded times, which already include the time that the client takes.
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
