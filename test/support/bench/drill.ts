// Measures how many seconds a fire drill takes in a new process. The stacks are a worst case: they fail nearly every
// check, so the drill can rarely reuse a swarm for the next one.
import { readFileSync } from 'node:fs';
import { runDrill } from '../../../src/cli/drill/run.ts';
import { emptySwarm } from '../../../src/core/drill/input.ts';
import { DEFAULT_ERA } from '../../../src/core/era/era.ts';

const isLarge = process.argv.includes('fifty');
const fifty = Array.from(
	{ length: 50 },
	(_, i) => `  web${i}: {image: nginx, ports: ["${8000 + i}:80"], deploy: {replicas: 2}}\n`
);
const order = {
	name: 'compose.yaml',
	text: isLarge ? `services:\n${fifty.join('')}` : readFileSync('test/support/data/drill/five-services.yml', 'utf8'),
	read: () => undefined,
	variable: () => undefined,
	swarm: emptySwarm(DEFAULT_ERA),
	isOwnSwarm: false,
	skipsPatches: isLarge
};
await runDrill(order, () => {}, process.argv.includes('alone') ? 1 : undefined);
const { user, system } = process.cpuUsage();
process.stdout.write(JSON.stringify({ seconds: process.uptime(), cpuSeconds: (user + system) / 1e6 }));
