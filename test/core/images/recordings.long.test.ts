import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { DEFAULT_ERA } from '../../../src/core/era/era.ts';
import { DEFAULT_NETWORK, numberedMachines } from '../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION } from '../../../src/core/world/recording.ts';
import { World } from '../../../src/common/eager-world.ts';
import { recordedCommands } from './catalog/recording.ts';
import { comparable, givenFiles, isDefinition, RECORDINGS } from './recorded.ts';

/** The same shell functions as in record.ts, but using containers on the host network. */
const FUNCTIONS = `
image() { case $1 in nginx) echo nginx:1.22.1;; haproxy) echo haproxy:2.6.12;; traefik) echo traefik:v3.7.1;; esac; }
options="--network host -v /srv:/srv -v /var/run/docker.sock:/var/run/docker.sock -e NGINX_ENTRYPOINT_QUIET_LOGS=1"
once() { docker run -q --rm $options $(env | grep ^TRAEFIK_ | sed 's/^/-e /') $(image $1) "$@"; }
start() { name=$1; shift; docker run -qd --name $name $options $(image $1) "$@" > /dev/null; sleep 3; }
inside() { docker exec "$@"; }
logs() { docker logs $1 2>&1; }
signal() { docker kill -s $2 $1 > /dev/null; sleep 1; }
stop() { docker rm -f $1 > /dev/null; }
`;

const names = readdirSync(RECORDINGS).filter((name) => name.endsWith('.txt'));

test.each(names)("%s: the output matches the real programs'", (name) => {
	const world = new World({
		version: RECORDING_VERSION,
		seed: 1,
		era: DEFAULT_ERA,
		cluster: { machines: numberedMachines(1, 0), formed: true, network: DEFAULT_NETWORK },
		lesson: '',
		inputs: [],
		end: 0
	});
	const run = (command: string): string[] => {
		let lines: string[] | undefined;
		world.run('mgr1', command, (result) => (lines = comparable(result)));
		while (!lines) world.sim.step();
		return lines;
	};
	for (const [path, text] of givenFiles()) run(`mkdir -p ${dirname(path)}; cat > ${path} <<'END'\n${text}END`);
	const commands = recordedCommands(readFileSync(join(RECORDINGS, name), 'utf8'));
	let functions = FUNCTIONS;
	for (const { command, lines } of commands) {
		expect.soft(run(functions + command).join('\n'), command).toBe(lines.join('\n'));
		if (isDefinition(command)) functions += `${command}\n`;
	}
	console.log(`${name}: ${commands.length} commands`);
	expect(commands.length).toBeGreaterThan(10);
});
