import { describe, it } from 'vitest';
import { expectScenarios, expectTopic } from '../orchestrator/ground-truth.ts';

describe("our scheduler, compared with SwarmKit's", () => {
	it('parses constraints with the same results and errors', () => expectTopic('constraints-parse', 42));
	it('matches the same values against a constraint', () => expectTopic('constraints-match', 31));
	it('selects the same nodes for a set of constraints', () => expectTopic('constraints-node', 38));
	it('spreads tasks in the same way and gives the same explanations, with any seed', () =>
		expectTopic('scheduler-spread', 38));
	it('claims and releases generic resources in the same way', () => expectTopic('generic-resources', 50));
	it('agrees on which cluster volumes a node can access', () => expectTopic('topology', 8));
	it('makes the same store changes', () => expectScenarios('scheduler', 20));
});
