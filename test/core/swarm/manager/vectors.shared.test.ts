import { describe, it } from 'vitest';
import { expectTopic } from '../orchestrator/ground-truth.ts';

describe("our control API, compared with SwarmKit's", () => {
	it('returns the same responses and errors', () => expectTopic('control-api', 97));
	it('rejects invalid specs with the same messages', () => expectTopic('spec-validation', 203));
	it('only removes a member if the remaining reachable members form a quorum', () => expectTopic('quorum', 75));
});
