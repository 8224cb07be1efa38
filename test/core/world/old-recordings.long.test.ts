// Tests that recordings saved with Swarmlab 0.1.0 still open and reach the same final state. Each file in
// test/support/data/recordings includes the output that some commands gave at its end. Files named page-… were saved in the
// browser.
// In 0.1.0, Docker commands took no time, so some pasted lines failed with "update out of sequence". They must fail again
// in the replay, or the services would end up with a different number of replicas.
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { readRecording } from '../../../src/core/world/recording.ts';
import { World } from '../../../src/common/eager-world.ts';

const FOLDER = fileURLToPath(new URL('../../support/data/recordings/', import.meta.url));

interface Saved {
	recording: unknown;
	/** The machine on which the commands in `ends` run after the replay. */
	machine: string;
	/** Maps each command to its expected output after the replay. */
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
