// Tests that oversized input can't hang or crash the simulation. Each command line must finish within the time and memory
// caps, and leave the machine usable.
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { compile } from '../../../src/clone/compile.mjs';
import { CappedProcess } from '../../support/capped.ts';
import { CASES } from './cases.ts';
import type { Played } from './player.ts';

const file = await compile(join(import.meta.dirname, 'player.ts'));
const player = new CappedProcess<string, Played>(file, { megabytes: 1024, seconds: 120 });
afterAll(() => player.close());

describe.each(Object.entries(CASES))('%s', (_, cases) => {
	test.each(cases.map(([line, outcome]) => ({ name: line.slice(0, 80), line, outcome })))(
		'$name',
		async ({ line, outcome }) => {
			expect(await player.ask(line)).toEqual({
				answer: { outcome: expect.stringMatching(outcome) as string, afterwards: 'mgr1\nexit 0' }
			});
		}
	);
});
