// Plays the stories in testdata/stories/exact. Apart from IDs, each command must print exactly what it did on a real swarm.
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { eraOf } from '../../../../src/core/era/eras.ts';
import { quoteArguments } from '../../../../src/core/formats/shell-quote.ts';
import { laboratoryWorld } from '../../../harness/replay/laboratory-world.ts';
import { run } from '../../../harness/replay/play.ts';
import { recordingsIn } from '../../../harness/replay/recording-files.ts';
import { CLIENTS, readLines } from '../../../harness/replay/recording-lines.ts';

const STORIES = fileURLToPath(new URL('../../../testdata/stories/exact', import.meta.url));

const withoutIds = (text: string): string => text.replace(/\b([0-9a-z]{25}|[0-9a-f]{64}|[0-9a-f]{12})\b/g, 'ID');

test.each(recordingsIn(STORIES))('%s comes out as on a real swarm', (story) => {
	const world = laboratoryWorld(1, true);
	const lines = readLines(STORIES, story, 0, Infinity);
	let endedMs = 0;
	for (const { t, durationMs = 0, node, client, cmd, stdin = '', stdout, stderr, what } of lines) {
		world.sim.runUntil(world.sim.now + Math.max(0, Math.round(t * 1000 - endedMs)));
		endedMs = t * 1000 + durationMs;
		if (cmd === undefined) {
			const [, restarted] = /^fault: restart (\w+)$/.exec(what!)!;
			run(world, restarted!, 'systemctl restart docker');
			continue;
		}
		world.machine(node).useClient(eraOf(CLIENTS[client]!));
		const ours = run(world, node, `${quoteArguments(['printf', '%s', stdin])} | ${cmd}`);
		expect.soft(withoutIds(ours.stdout + ours.stderr), `${node}$ ${cmd}`).toBe(withoutIds(stdout + stderr));
	}
	expect(lines.length).toBeGreaterThan(5);
});
