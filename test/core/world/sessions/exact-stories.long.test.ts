// Plays the stories in test/support/data/stories/exact. Apart from IDs, each command must print exactly what it did on a real swarm.
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { World } from '../../../../src/common/eager-world.ts';
import { eraOf } from '../../../../src/core/era/eras.ts';
import { quoteArguments } from '../../../../src/core/formats/shell-quote.ts';
import { DEFAULT_NETWORK, numberedMachines } from '../../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION } from '../../../../src/core/world/recording.ts';
import { laboratoryImages, loadImages } from '../../../real/replay/laboratory.ts';
import { run } from '../../../real/replay/play.ts';
import { recordingsIn } from '../../../real/replay/recording-files.ts';
import { readLines } from '../../../real/replay/recording-lines.ts';

const STORIES = fileURLToPath(new URL('../../../support/data/stories/exact', import.meta.url));

const withoutIds = (text: string): string => text.replace(/\b([0-9a-z]{25}|[0-9a-f]{64}|[0-9a-f]{12})\b/g, 'ID');

/** Unlike in `laboratoryWorld`, commands take time here, because these stories run many of them on one line. */
function startWorld(): World {
	const cluster = { machines: numberedMachines(3, 3), formed: true, network: DEFAULT_NETWORK };
	const world = new World(
		{ version: RECORDING_VERSION, seed: 1, era: '20.10', client: '28.2', cluster, lesson: '', inputs: [], end: 0 },
		laboratoryImages(eraOf('20.10').epochMs - 600_000)
	);
	loadImages(world.machines, world.registry);
	return world;
}

test.each(recordingsIn(STORIES))('%s comes out as on a real swarm', (story) => {
	const world = startWorld();
	const lines = readLines(STORIES, story, 0, Infinity);
	let endedMs = 0;
	for (const { t, durationMs = 0, node, cmd, stdin = '', stdout, stderr, what } of lines) {
		world.sim.runUntil(world.sim.now + Math.max(0, Math.round(t * 1000 - endedMs)));
		endedMs = t * 1000 + durationMs;
		if (cmd === undefined) {
			const [, restarted] = /^fault: restart (\w+)$/.exec(what!)!;
			run(world, restarted!, 'systemctl restart docker');
			continue;
		}
		const ours = run(world, node, `${quoteArguments(['printf', '%s', stdin])} | ${cmd}`);
		const note = /# note: (.*)'$/.exec(cmd)?.[1];
		if (note) expect.soft(world.sim.notes.all().join('\n')).toContain(note);
		else expect.soft(withoutIds(ours.stdout + ours.stderr), `${node}$ ${cmd}`).toBe(withoutIds(stdout + stderr));
	}
	// A service with one replica has no overlapping tasks, so real Docker gets its records right.
	expect(world.sim.notes.all().join('\n')).not.toMatch(/(to-vip|to-rr|alias)1 change/);
	expect(lines.length).toBeGreaterThan(5);
});
