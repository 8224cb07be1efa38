import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { readRecording } from '../../../src/core/world/recording.ts';
import { World } from '../../../src/common/eager-world.ts';

// Goal: recordings that people saved with Swarmlab 0.1.0 still open and end the same way.
// Method: testdata/recordings has such recordings, each with the output of some commands at its end, as 0.1.0 printed it.
// Those named page-… were saved by its page, after playing a lesson's steps or typing in the sandbox.
// Docker commands took no time then, so some pasted lines failed with "update out of sequence". They have to fail again,
// or the services would end up with a different number of replicas.
const FOLDER = fileURLToPath(new URL('../../testdata/recordings/', import.meta.url));

interface Saved {
	recording: unknown;
	/** The machine on which the commands in `ends` run after the replay. */
	machine: string;
	/** Command → its output. */
	ends: Record<string, string>;
}

const files = readdirSync(FOLDER).filter((name) => name.endsWith('.json'));

describe('recordings of version 0.1.0', () => {
	test('exist in the test data', () => expect(files.length).toBeGreaterThan(8));

	test.each(files)('%s ends the same way', (name) => {
		const saved = JSON.parse(readFileSync(FOLDER + name, 'utf8')) as Saved;
		const recording = readRecording(JSON.stringify(saved.recording));
		const world = new World(recording);
		world.sim.runUntil(recording.end);
		const ends = Object.keys(saved.ends).map((command) => {
			let printed: string | undefined;
			world.run(saved.machine, command, ({ stdout, stderr }) => (printed = stdout + stderr));
			while (printed === undefined && world.sim.step());
			return [command, printed];
		});
		expect(Object.fromEntries(ends)).toEqual(saved.ends);
	});
});
