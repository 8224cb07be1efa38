// Nothing that people type can stop the simulation: each line ends as it should, within the caps, and the machine still answers.
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { bundle } from '../../harness/bundle.ts';
import { CappedProcess } from '../../harness/capped.ts';
import { CASES } from './cases.ts';
import type { Played } from './player.ts';

const { file, remove } = await bundle(join(import.meta.dirname, 'player.ts'));
const player = new CappedProcess<string, Played>(file, { megabytes: 1024, seconds: 120 });
afterAll(() => {
	player.close();
	remove();
});

describe.each(Object.entries(CASES))('%s', (kind, cases) => {
	afterAll(() => console.log(`${kind}: ${cases.length} oversized lines`));

	test.each(cases.map(([line, outcome]) => ({ name: line.slice(0, 80), line, outcome })))(
		'$name',
		async ({ line, outcome }) => {
			expect(await player.ask(line)).toEqual({
				answer: { outcome: expect.stringMatching(outcome) as string, afterwards: 'mgr1\nexit 0' }
			});
		}
	);
});
