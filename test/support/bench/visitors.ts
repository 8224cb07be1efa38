// Measures the time needed to simulate an hour of HTTP traffic. bench.ts also bundles this file with other commits'
// sources, to compare versions.
import { DEFAULT_ERA } from '../../../src/core/era/era.ts';
import { DEFAULT_NETWORK, numberedMachines } from '../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION } from '../../../src/core/world/recording.ts';
import { World } from '../../../src/common/eager-world.ts';

const world = new World({
	version: RECORDING_VERSION,
	seed: 1,
	era: DEFAULT_ERA,
	cluster: { machines: numberedMachines(1, 2), formed: true, network: DEFAULT_NETWORK },
	lesson: '',
	inputs: [],
	end: 0
});
const { sim } = world;
world.run('mgr1', 'docker service create --name web --replicas 3 -p 8080:80 nginx && visitors on 8080', () => {});
sim.runUntil(sim.now + 60_000);
const [begun, used] = [performance.now(), process.cpuUsage()];
sim.runUntil(sim.now + 3_600_000);
const { user, system } = process.cpuUsage(used);
const seconds = (performance.now() - begun) / 1000;
if ((world.view.visitors.get('8080')?.tally.served ?? 0) < 7200) throw new Error("the visitors weren't served");
process.stdout.write(JSON.stringify({ seconds, cpuSeconds: (user + system) / 1e6 }));
