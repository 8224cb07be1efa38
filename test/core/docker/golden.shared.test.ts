import { expect, test } from 'vitest';
import { runGoldens } from '../../real/vectors/docker/golden.ts';
import { sharedPath } from '../../real/reference/shared-path.ts';

test("our output matches docker/cli's golden files for the same inputs", () => {
	const topics = runGoldens(sharedPath('reference', 'cli-golden'));
	const results = topics.flatMap((topic) => topic.results);
	console.log(topics.map((topic) => `${topic.topic} ${topic.results.length}`).join(', '));
	expect(results.filter(({ ok }) => !ok).map(({ id, why }) => `${id}: ${why}`)).toEqual([]);
	expect(results.length).toBeGreaterThanOrEqual(226);
});
