// Replays the scenarios in test/support/data/stories, which were written after the simulation and recorded on a real six-node swarm. All
// output is compared line by line, and every difference must be explained by randomness.
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { differencesText, figures, replayAll, totals, unexplained } from './command.ts';

const STORIES = fileURLToPath(new URL('../../support/data/stories', import.meta.url));

/** The minimum share of matching lines. Raise it when the simulation improves. */
const LEAST_EQUAL = 0.97;

test('scenarios recorded on a real swarm give the same output in the simulation', { timeout: 120_000 }, () => {
	const results = replayAll(STORIES);
	console.log(figures(results).join('\n'));
	expect(results.map(({ file }) => file)).toEqual(['everywhere', 'looking', 'managers', 'rotation']);
	expect(results.filter(({ tooFew }) => tooFew).map(({ file, commands }) => `${file}: ${commands}`)).toEqual([]);
	const { lines, equalLines } = totals(results);
	expect(lines).toBeGreaterThan(900);
	expect(equalLines / lines).toBeGreaterThanOrEqual(LEAST_EQUAL);
	expect(unexplained(results), differencesText(results)).toEqual([]);
	expect(results.flatMap(({ file, sequences }) => (sequences ? [`${file} ${sequences.sequences}`] : []))).toEqual([
		'everywhere 27',
		'rotation 23'
	]);
	for (const { sequences } of results)
		if (sequences) expect(sequences.equal / sequences.sequences).toBeGreaterThanOrEqual(0.91);
});
