// Tests that blocks of commands without pauses print the same as on a real swarm, whose output is in test/support/data/pasted.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { numberedMachines } from '../../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION } from '../../../../src/core/world/recording.ts';
import { World } from '../../../../src/common/eager-world.ts';
import { run } from '../../../real/replay/play.ts';

const SEEDS = [1, 2, 3];

test.each([
	{ file: 'existing-swarm', machine: 'mgr1', formed: true },
	{ file: 'new-swarm', machine: 'wrk3', formed: false }
])('$file: a block of commands prints what a real swarm printed', ({ file, machine, formed }) => {
	const recorded = readFileSync(new URL(`../../../support/data/pasted/${file}.txt`, import.meta.url), 'utf8');
	const blocks = recorded.split(/^\$ /m).slice(1);
	for (const seed of SEEDS) {
		const cluster = { machines: numberedMachines(3, 3), formed, network: '10.0.0.' };
		const versions = { era: '20.10', client: '28.2' } as const;
		const world = new World({
			version: RECORDING_VERSION,
			seed,
			...versions,
			cluster,
			lesson: '',
			inputs: [],
			end: 0
		});
		// Pull the image first, because the real machines already had it when the output was recorded.
		run(world, machine, 'docker pull -q alpine');
		const printed = blocks.map((block) => {
			const command = block.split('\n', 1)[0]!;
			const { code, stdout, stderr } = run(world, machine, command);
			return `${command}\n${stdout}${stderr}${code === 0 ? '' : `# exit ${code}\n`}`;
		});
		expect(printed.map(withoutIds), `seed ${seed}`).toEqual(blocks.map(withoutIds));
	}
	console.log(`${file}: ${blocks.length} commands with ${SEEDS.length} seeds`);
	expect(blocks.length).toBeGreaterThan(8);
});

function withoutIds(text: string): string {
	return text.replace(/\b[0-9a-z]{25}\b/g, 'ID');
}
