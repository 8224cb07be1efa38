// Compares the simulation with recordings from a kernel that has IPVS, IPsec and NFS.
import { readdirSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { expect, test } from 'vitest';
import { parseScript } from '../../src/cli/script.ts';
import { DATA_PATH, replayDataPath } from '../harness/replay/data-path.ts';
import { recordingsIn } from '../harness/replay/recording-files.ts';
import { readLines } from '../harness/replay/recording-lines.ts';

const SCRIPTS = 'test/lab/recorder/data-path';
const names = recordingsIn(DATA_PATH);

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
	]
};

test('each script has a recording of its current lines', () => {
	expect(names).toEqual(readdirSync(SCRIPTS).map((file) => basename(file, '.txt')));
	for (const name of names) {
		const steps = parseScript(readFileSync(`${SCRIPTS}/${name}.txt`, 'utf8'));
		expect(readLines(DATA_PATH, name, 0, Infinity).map(({ cmd, what }) => cmd ?? what)).toEqual(
			steps.map((step) => (step.type === 'command' ? step.text : step.source))
		);
	}
});

test.each(names)('%s: each command has the real outcome, or a note', (name) => {
	const all = replayDataPath(name, '28.2');
	const different = all.filter(({ real, simulated }) => real !== simulated);
	console.log(`${name}: ${all.length - different.length} of ${all.length} commands are the same`);
	expect(all.length).toBeGreaterThan(0);
	const noted = NOTED[name] ?? [];
	expect(different.filter(({ command }, i) => !noted[i] || !command.includes(noted[i][0]))).toEqual([]);
	for (const [i, [command, note]] of noted.entries()) expect(different[i]?.notes, command).toContain(note);
});
