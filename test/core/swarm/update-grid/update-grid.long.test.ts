// Tests the outcomes of rolling updates against those recorded with Docker 20.10.24. Durations aren't compared, because
// the real manager and its two workers shared one busy computer.
import { readFileSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { expect, test } from 'vitest';
import { GRID, RECORDING, type Case, type Result } from './grid.ts';
import { simulation } from './simulated.ts';

const TRIES = 60;
const recorded = readFileSync(RECORDING, 'utf8')
	.trim()
	.split('\n')
	.map((line) => JSON.parse(line) as Case & Result);

/**
 * Returns true if the outcome depends on which status report reaches the leader first. For these cases, the simulation only
 * has to match a recorded outcome in one of several tries.
 */
const isRace = ({ release, order, delay, parallelism, ratio }: Case): boolean =>
	(release === 'exits at once' && (order === 'start-first' || delay === 0)) ||
	(release !== 'good' && delay === 0 && parallelism > 1 && ratio > 0);

test('updates end as they did on a real swarm', { timeout: 600_000 }, () => {
	const play = simulation();
	let repeated = 0;
	for (const each of GRID) {
		const runs = recorded.filter(({ name }) => name === each.name);
		expect(runs[0]).toMatchObject(each);
		const real = runs.map(({ outcome }) => outcome);
		const what = JSON.stringify(each);
		let { outcome } = play(each);
		expect
			.soft(
				real.map(({ state }) => state),
				what
			)
			.toContain(outcome.state);
		const agrees = (): boolean => real.some((one) => isDeepStrictEqual(one, outcome));
		if (!agrees()) repeated++;
		for (let tries = 1; isRace(each) && !agrees() && tries < TRIES; tries++) ({ outcome } = play(each));
		expect.soft(real, what).toContainEqual(outcome);
	}
	console.log(
		`${GRID.length} cases, ${recorded.length} real runs, ${GRID.filter(isRace).length} races, ${repeated} differed at the first try`
	);
	expect(GRID.length).toBeGreaterThan(0);
});
