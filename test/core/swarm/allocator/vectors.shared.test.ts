import { describe, it } from 'vitest';
import { expectScenarios, expectTopic } from '../orchestrator/ground-truth.ts';

describe("our allocator, compared with SwarmKit's", () => {
	it('allocates the same pools and addresses', () => expectTopic('ipam', 9));
	it('allocates the same subnets, virtual IPs and task addresses', () => expectTopic('network-allocator', 11));
	it('allocates the same published ports', () => expectTopic('port-allocator', 24));
	it('makes the same store changes', () => expectScenarios('allocator', 10));
});
