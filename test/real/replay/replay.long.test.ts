// Tests the simulation against recordings of a real six-node Docker 20.10 swarm. Replays the commands and faults at their
// recorded times, and compares all output line by line. `REWRITE=1` updates differences.txt.
import { writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { differencesText, figures, replayAll, totals, unexplained } from './command.ts';
import { RECORDINGS } from './recording-files.ts';

const FILE = fileURLToPath(new URL('./differences.txt', import.meta.url));

/** The minimum share of matching lines. Raise it when the simulation improves. */
const LEAST_EQUAL = 0.97;

/**
 * The minimum share of the real swarm's task state sequences that the simulation must reproduce. A case also counts if
 * another seed reproduces all of it. Raise these values when the simulation improves.
 */
const LEAST_SEQUENCES: Readonly<Record<string, number>> = { updates: 0.985, failures: 1 };

/** The minimum share of durations that fall within the recorded range. */
const LEAST_TIMINGS = 0.95;

test('recorded commands of a real swarm give the same output in the simulation', { timeout: 300_000 }, () => {
	const results = replayAll(RECORDINGS);
	console.log(figures(results).join('\n'));
	if (process.env['REWRITE']) writeFileSync(FILE, differencesText(results));
	expect(results.filter(({ tooFew }) => tooFew).map(({ name, commands }) => `${name}: ${commands}`)).toEqual([]);
	const { lines, equalLines } = totals(results);
	expect(lines).toBeGreaterThan(15_000);
	expect(equalLines / lines).toBeGreaterThanOrEqual(LEAST_EQUAL);
	expect(unexplained(results)).toEqual([]);
	const watched = results.flatMap(({ file, sequences }) => (sequences ? [{ file, ...sequences }] : []));
	expect(watched.map(({ file }) => file)).toEqual(['failures', 'updates']);
	for (const { file, sequences, equal, timings, differences } of watched) {
		expect(sequences, file).toBeGreaterThan(80);
		const proven = differences.reduce(
			(sum, { missing, otherSeed }) => sum + (otherSeed === undefined ? 0 : missing),
			0
		);
		expect((equal + proven) / sequences, `${file}: sequences of task states`).toBeGreaterThanOrEqual(
			LEAST_SEQUENCES[file]!
		);
		for (const [key, { count, within }] of timings)
			expect(within / count, `${file}: ${key}`).toBeGreaterThanOrEqual(LEAST_TIMINGS);
	}
});
