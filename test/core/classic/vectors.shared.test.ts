import { describe, expect, test } from 'vitest';
import { runTopic } from '../../real/vectors/files.ts';
import { sharedPath } from '../../real/reference/shared-path.ts';

/** The minimum number of vectors per topic, so that a truncated file can't go unnoticed. */
const TOPICS: readonly (readonly [string, number])[] = [
	['affinities', 24],
	['api', 56],
	['bats_scheduling', 22],
	['cli', 60],
	['cluster', 44],
	['constraints', 24],
	['discovery', 42],
	['expr', 24],
	['filters', 30],
	['ha', 10],
	['help', 10],
	['strategies', 15]
];

describe("classic Swarm matches the results of upstream's tests and binaries", () => {
	test.each(TOPICS)(
		'%s',
		(topic, least) => {
			const results = runTopic(sharedPath('reference/classic/vectors'), topic);
			process.stdout.write(`${topic}: ${results.length}\n`);
			expect(results.length).toBeGreaterThanOrEqual(least);
			expect(results.filter(({ ok }) => !ok)).toEqual([]);
		},
		120_000
	);
});
