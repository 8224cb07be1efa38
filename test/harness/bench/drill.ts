// Prints how many seconds a fire drill of five services takes, in a new process. Nearly every test finds something in that stack,
// so few copies of the swarm can be used twice.
import { readFileSync } from 'node:fs';
import { drill } from '../../../src/core/drill/drill.ts';
import { emptySwarm } from '../../../src/core/drill/order.ts';
import { DEFAULT_ERA } from '../../../src/core/era/era.ts';
import '../../../src/core/world/whole-world.ts';

const steps = drill({
	name: 'compose.yaml',
	text: readFileSync('test/testdata/drill/five-services.yml', 'utf8'),
	read: () => undefined,
	variable: () => undefined,
	swarm: emptySwarm(DEFAULT_ERA),
	isOwnSwarm: false
});
while (!steps.next().done);
const { user, system } = process.cpuUsage();
process.stdout.write(JSON.stringify({ seconds: process.uptime(), cpuSeconds: (user + system) / 1e6 }));
