// Checks the causes of events in 200 random worlds. `SEEDS=7-7` runs a single world, and `PRINT=1` prints its actions.
import { expect, test } from 'vitest';
import { causeChecks } from './checkers/causes.ts';
import { randomWorld } from './random-world.ts';
import { byTier } from '../support/tiers.ts';

const [FIRST, LAST] = (process.env['SEEDS'] ?? byTier('1-60', '1-200')).split('-').map(Number) as [number, number];
const causes = causeChecks();

test(`random worlds ${FIRST}-${LAST}`, () => {
	const problems: string[] = [];
	for (let seed = FIRST; seed <= LAST; seed++) {
		const { world, since } = randomWorld(seed);
		problems.push(...causes.ofWorld(world, since).map((problem) => `seed ${seed}, ${problem}`));
	}
	expect(problems).toEqual([]);
});
