// Compares the simulation with a real three-node swarm of Docker 29.5.2. `REWRITE=1` updates differences-29.txt.
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { replayEngine29 } from './engine-29.ts';
import { reasonFor } from './reasons.ts';

const FILE = 'test/real/replay/differences-29.txt';

test('commands recorded on Docker 29 give the same output, apart from the listed differences', () => {
	const all = replayEngine29();
	const different = all
		.filter(({ difference }) => difference !== '')
		.map((one) => ({ ...one, why: reasonFor(one.command, one.difference) }));
	const sum = (key: 'equal' | 'lines'): number => all.reduce((total, one) => total + one[key], 0);
	console.log(
		`${all.length - different.length} of ${all.length} commands are the same, and ${sum('equal')} of ${sum('lines')} lines`
	);
	const text = different
		.map(({ why = '', command, difference }) => `# ${why}\n${command}\n----\n${difference}\n`)
		.join('\n');
	if (process.env['REWRITE']) writeFileSync(FILE, text);
	expect(all).toHaveLength(122);
	expect(different.filter(({ why }) => why === undefined).map(({ command }) => command)).toEqual([]);
	expect(text).toBe(readFileSync(FILE, 'utf8'));
});
