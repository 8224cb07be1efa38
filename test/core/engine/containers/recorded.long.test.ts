import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { DEFAULT_NETWORK, numberedMachines } from '../../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION } from '../../../../src/core/world/recording.ts';
import { World } from '../../../../src/common/eager-world.ts';
import { run } from '../../../real/replay/play.ts';
import { marked, recordedCommands } from '../../images/catalog/recording.ts';
import { prelude } from './recorded.ts';

const FOLDER = 'test/support/data/containers';

/** Masks IDs and the random names of sed's temporary files. */
const plain = (line: string): string =>
	line.replace(/\b[0-9a-f]{64}\b/g, 'ID').replace(/^(! sed: .*?\/\w*?)\w{6}(?=[:'])/, '$1XXXXXX');

test.each(readdirSync(FOLDER))('containers do what real ones did in %s', (name) => {
	const cluster = { machines: numberedMachines(1, 0), formed: true, network: DEFAULT_NETWORK };
	const world = new World({
		version: RECORDING_VERSION,
		seed: 1,
		era: '20.10',
		cluster,
		lesson: '',
		inputs: [],
		end: 0
	});
	run(world, 'mgr1', `${prelude('debian')}docker pull alpine; docker pull debian`);
	const commands = recordedCommands(readFileSync(`${FOLDER}/${name}`, 'utf8'));
	for (const { command, lines } of commands)
		expect.soft(marked(run(world, 'mgr1', command)).map(plain), command).toEqual(lines.map(plain));
	console.log(`${name}: ${commands.length} commands`);
	expect(commands.length).toBeGreaterThan(0);
});
