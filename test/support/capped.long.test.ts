import { expect, test } from 'vitest';
import { CappedProcess } from './capped.ts';
import { playCapped } from '../real/fuzz/play-capped.ts';

test('a fuzzer move that hangs or runs out of memory counts as a failure, and the run continues with the next act', async () => {
	const found: string[] = [];
	const total = await playCapped(
		{ game: 'commands', seed: 1, from: 0, runs: 130, mostFailures: 5 },
		(text) => found.push(text),
		new CappedProcess(new URL('greedy-player.ts', import.meta.url), { megabytes: 100, seconds: 20 })
	);
	expect(found).toEqual([
		'--seed 1 --from 3 --runs 1\nit took more than 20 s\n  move 3',
		'--seed 1 --from 65 --runs 1\nit took more than 100 MB\n  move 65'
	]);
	expect(total).toEqual({ runs: 4 + 6 + 10, failures: 2, summary: 'From 120 on: nothing else' });
});
