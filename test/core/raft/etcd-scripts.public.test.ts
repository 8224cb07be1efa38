import { describe, expect, test } from 'vitest';
import { renderResults, runDirectory } from '../../real/raft-scripts/run-directory.ts';
import { publicData } from '../../real/reference/paths.ts';

/** The folder with testdata/, quorum/ and confchange/ from etcd/raft v3.6.0. */
const ETCD = publicData('raft');

/** The etcd scripts that cover the Raft features used by SwarmKit. */
const NEEDED = [
	'testdata/campaign.txt',
	'testdata/single_node.txt',
	'testdata/checkquorum.txt',
	'testdata/probe_and_replicate.txt',
	'testdata/lagging_commit.txt',
	'testdata/heartbeat_resp_recovers_from_probing.txt',
	'testdata/replicate_pause.txt',
	'testdata/slow_follower_after_compaction.txt',
	'testdata/snapshot_succeed_via_app_resp.txt',
	'testdata/snapshot_succeed_via_app_resp_behind.txt',
	'testdata/confchange_v1_add_single.txt',
	'testdata/confchange_v1_remove_leader.txt',
	'quorum/majority_commit.txt',
	'quorum/majority_vote.txt',
	'confchange/simple_idempotency.txt',
	'confchange/simple_safety.txt',
	'confchange/update.txt',
	'confchange/zero.txt'
];

describe("etcd's scripts", () => {
	const results = runDirectory(ETCD);
	const absent = NEEDED.filter((file) => !results.some((result) => result.file === file));

	test('report how many passed, and why the others were skipped', () => {
		const missing = absent.map((file) => `${file}  not in this copy\n`).join('');
		console.log(renderResults(results) + missing);
		expect(results.filter(({ status }) => status === 'failed')).toEqual([]);
		expect(results.length).toBeGreaterThan(0);
	});

	test.each(NEEDED.filter((file) => !absent.includes(file)))('%s', (file) => {
		const result = results.find((one) => one.file === file)!;
		expect(result.failures).toEqual([]);
		expect(result.compared).toBeGreaterThan(0);
		// A directive may only be skipped if it involves Raft learners, which SwarmKit doesn't use.
		expect(result.reasons.filter((reason) => reason !== 'learners')).toEqual([]);
		expect(['passed', 'passed in part']).toContain(result.status);
	});

	test.each(results.filter(({ status }) => status === 'not modelled'))(
		'$file is left out for a reason',
		({ reasons }) => {
			expect(reasons.length).toBeGreaterThan(0);
		}
	);
});
