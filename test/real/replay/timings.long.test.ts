// Checks that recovering from a lost leader or worker, and completing an update, take as long as on a real swarm. Both are
// measured with the same API requests.
import { expect, test } from 'vitest';
import { RECORDINGS } from './recording-files.ts';
import { measureAll, timingTable } from './timings.ts';

/** How often each measurement is repeated. `swarmlab replay --only timing` uses all recorded repeats. */
const REPEATS = 9;

test('losses and updates last as long as in a real swarm', { timeout: 180_000 }, () => {
	const rows = measureAll(RECORDINGS, '', REPEATS);
	console.log(timingTable(rows).join('\n'));
	expect(rows.map(({ file, key, ours }) => `${file} ${key} ${ours.length}`)).toEqual([
		'timing-leader newLeaderMs 9',
		'timing-leader oldDownMs 9',
		'timing-leader backReadyMs 9',
		'timing-worker downMs 9',
		'timing-worker replacementCreatedMs 9',
		'timing-worker replacementRunningMs 9',
		'timing-worker backReadyMs 9',
		...['a', 'd', 'f', 'c', 'b', 'e'].map((name) => `timing-complete ${name} diffMs 1`)
	]);
	expect(timingTable(rows.filter(({ isAlike }) => !isAlike))).toEqual([]);
});
