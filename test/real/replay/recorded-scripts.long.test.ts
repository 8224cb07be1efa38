// Compares the simulation with scripts that were recorded in the labs: the data path, and pairs of a service's options.
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parseScript } from '../../../src/cli/script.ts';
import { replayScript, SCRIPT_SETS } from './recorded-scripts.ts';
import { RECORDINGS, recordingsIn } from './recording-files.ts';
import { readLines } from './recording-lines.ts';

/** For each recording, the commands that come out differently, in order: a part of the command, and of the note that says so. */
const NOTED: Readonly<Record<string, readonly (readonly [command: string, note: string])[]>> = {
	mesh: [
		['curl -sS -m 5 -o /dev/null localhost:8080', 'Use 127.0.0.1'],
		['wget -T 5 -t 1', 'Use 127.0.0.1'],
		['iptables -t nat', 'does not simulate the table nat'],
		['nsenter', 'does not simulate this command']
	],
	'new-ingress': [
		['after the replacement', 'lets wrk1 answer'],
		['after a label', 'lets wrk2 answer'],
		['after the second replacement', 'lets mgr1 answer'],
		['with another task', 'lets mgr1 answer']
	],
	outages: [
		['sort waiting', 'sometimes gets through to another task'],
		['after the first repair', 'can still time out'],
		['systemctl disable', "doesn't warn about this"]
	],
	'service-create': [['/proc/1/comm', 'most of the files in /proc']]
};

describe.each(Object.keys(SCRIPT_SETS))('%s', (set) => {
	const scripts = `test/real/lab/recorder/${set}`;
	const recordings = join(RECORDINGS, set);
	const names = recordingsIn(recordings);

	test('each script has a recording of its current lines', () => {
		expect(names).toEqual(readdirSync(scripts).map((file) => basename(file, '.txt')));
		for (const name of names) {
			const steps = parseScript(readFileSync(`${scripts}/${name}.txt`, 'utf8'));
			expect(readLines(recordings, name, 0, Infinity).map(({ cmd, what }) => cmd ?? what)).toEqual(
				steps.map((step) => (step.type === 'command' ? step.text : step.source))
			);
		}
	});

	test.each(names)('%s: each command has the real outcome, or a note', (name) => {
		const all = replayScript(set, name);
		const different = all.filter(({ real, simulated }) => real !== simulated);
		console.log(`${name}: ${all.length - different.length} of ${all.length} commands are the same`);
		expect(all.length).toBeGreaterThan(0);
		const noted = NOTED[name] ?? [];
		expect(different.filter(({ command }, i) => !noted[i] || !command.includes(noted[i][0]))).toEqual([]);
		for (const [i, [command, note]] of noted.entries()) expect(different[i]?.notes, command).toContain(note);
	});
});
