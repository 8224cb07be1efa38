// Tests `docker compose` against output recorded from the real Compose (see record.ts), with and without a terminal.
import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readCases } from '../../../support/datadriven.ts';
import { DIRECTORY, masked, ON_TERMINAL, screenOf } from './recording.ts';
import { startProjectMachine } from './machine.ts';

const FOLDER = 'test/support/data/compose';

test.each(readdirSync(FOLDER))('%s', (name) => {
	// The output was recorded with Docker 29's client and a 20.10 engine. config.txt only depends on the client's version.
	const machine = startProjectMachine(name === 'config.txt' ? '29' : '20.10', DIRECTORY);
	if (name === 'neighbours.txt') machine.run('docker run -d -p 18500:5000 registry:2');
	const cases = readCases(`${FOLDER}/${name}`).filter(({ input }) => input !== '');
	for (const { input, expected, line } of cases) {
		const output = input.startsWith(ON_TERMINAL)
			? screenOf(machine.type(input.slice(ON_TERMINAL.length)))
			: machine.run(`(\n${input}\n) 2>&1 </dev/null`);
		expect.soft(masked(output).replace(/\n$/, ''), `${name}:${line}`).toBe(expected);
	}
	console.log(`${name}: ${cases.length} cases`);
	expect(cases.length).toBeGreaterThan(0);
});
