// Tests that Raft's safety properties hold under any mix of faults, and that the cluster recovers.
// Each seed picks a cluster, its limits and its faults. The properties are checked after every step. Then all faults are
// repaired, and a single leader must emerge whose proposals are applied everywhere.
// To run one seed: SEED=123 npx vitest run test/core/raft/invariants. To run more: SEEDS=10000.
import { expect, test } from 'vitest';
import { NONE } from '../../../src/core/raft/message.ts';
import type { Message } from '../../../src/core/raft/message.ts';
import { Raft } from '../../../src/core/raft/raft.ts';
import { Checker, Violation } from './checker.ts';
import { Cluster, drawFaults } from './cluster.ts';
import type { Breakage, Faults } from './cluster.ts';
import { Host, settle } from './host.ts';
import { byTier } from '../../support/tiers.ts';

const SEEDS = Number(process.env['SEEDS'] ?? byTier(200, 600));
/** Maximum number of seeds that it may take to catch an injected bug. */
const MOST_TRIES = Math.max(1200, SEEDS * 2);
const ROUNDS = 200;

function run(seed: number, breakage?: Breakage, more?: Partial<Faults>): Cluster {
	const cluster = new Cluster(seed, seed % 2 === 0 ? 3 : 5, breakage);
	const faults = { ...drawFaults(seed), ...more };
	for (let round = 0; round < ROUNDS; round++) cluster.round(faults);
	cluster.demandConvergence();
	return cluster;
}

test('Figure 3: the five safety properties hold under faults, and healing brings one leader and progress', () => {
	const only = process.env['SEED'];
	const seeds = only ? [Number(only)] : Array.from({ length: SEEDS }, (_, i) => i + 1);
	let [steps, elections, commits, proposals] = [0, 0, 0, 0];
	for (const seed of seeds) {
		try {
			const { checker, ...cluster } = run(seed);
			steps += cluster.steps;
			proposals += cluster.proposals;
			elections += checker.elections;
			commits += checker.commits;
		} catch (error) {
			throw new Error(
				`seed ${seed}: ${String(error)}\nreproduce: SEED=${seed} npx vitest run test/core/raft/invariants`,
				{
					cause: error
				}
			);
		}
	}
	console.log(
		`${seeds.length} seeds, ${steps} steps, ${elections} elections won, ${commits} entries committed, ${proposals} proposals`
	);
	expect(elections).toBeGreaterThan(seeds.length);
	expect(commits).toBeGreaterThan(elections);
});

/** A broken Raft that can vote more than once in a term. */
class VotesTwice extends Raft {
	override handle(message: Message): void {
		if (message.type === 'MsgVote' && message.term === this.term && this.role === 'follower') {
			this.vote = NONE;
			this.lead = NONE;
		}
		super.handle(message);
	}
}

/** Frequent elections and crashes expose the injected bugs sooner. */
const OFTEN = { crash: 0.02, restart: 0.3, campaign: 0.2 };

test.each<[string, Breakage]>([
	['a member that votes twice in a term', { raft: VotesTwice }],
	['a host that sends before it writes', { sendsBeforeWriting: true }],
	['a host that does not write the vote', { forgetsVote: true }]
])('canary: %s is caught', (_, breakage) => {
	for (let seed = 1; seed <= MOST_TRIES; seed++) {
		try {
			run(seed, breakage, OFTEN);
		} catch (error) {
			// Only a violation that the checker reports counts as caught. Other errors don't.
			if (!(error instanceof Violation)) continue;
			console.log(`caught with seed ${seed}: ${String(error).split('\n')[0]}`);
			return;
		}
	}
	throw new Error(`${MOST_TRIES} seeds did not catch it`);
});

/** A broken Raft that commits entries of earlier terms by counting replicas (figure 8 of the Raft paper). */
class CommitsOldTerms extends Raft {
	override maybeCommit(): boolean {
		const index = this.members.committedIndex();
		return this.log.maybeCommit({ index, term: this.log.term(index) ?? 0 });
	}
}

/** Random runs rarely produce the scenario in figure 8 of the Raft paper, so this test sets it up by hand. */
test.each([
	['a leader that commits entries of earlier terms by counting is caught', CommitsOldTerms, true],
	['a correct leader passes in the same situation', Raft, false]
] as const)('canary: %s', (_, raft, isCaught) => {
	const voters = ['1', '2', '3', '4', '5'];
	const checker = new Checker();
	const figure8 = () => {
		const start = { voters, raft, hardState: { term: 3, commit: 1 } };
		const one = new Host('1', { ...start, log: [1, 2] }).elect();
		for (const id of ['2', '3']) one.acknowledged(id, 2);
		checker.member(one.raft, true, [one.raft]);
		const others = [
			new Host('2', { ...start, log: [1, 2] }),
			new Host('3', { ...start, log: [1, 2] }),
			new Host('4', { ...start, log: [1] }),
			new Host('5', { ...start, log: [1, 3], hardState: { term: 4, commit: 1 } })
		];
		others[3]!.raft.campaign();
		settle(others);
		expect([one.raft.term, others[3]!.raft.role, others[3]!.raft.term]).toEqual([4, 'leader', 5]);
		for (const other of others) checker.member(other.raft, true, [one.raft]);
	};
	if (isCaught) expect(figure8).toThrow(Violation);
	else expect(figure8).not.toThrow();
});
