import { describe, it } from 'vitest';
import { expectScenarios, expectTopic } from './ground-truth.ts';

describe("our orchestrators, compared with SwarmKit's", () => {
	it('replace the same tasks in an update', () => expectTopic('task-dirty', 18));
	it('restart the same tasks under each restart policy', () => expectTopic('restart-should-restart', 43));
	it('treat the same slots as updatable', () => expectTopic('updatable-slot', 49));
	it('stop an update after the same number of failures', () => expectTopic('updater-failure-threshold', 58));
	it('report the same update status', () => expectTopic('updater-status', 10));
	it('delete the same old tasks', () => expectTopic('reaper-history', 11));
	it('generate IDs in the same way', () => expectTopic('id', 15));
	it('use the same join token format and certificate renewal window', () => expectTopic('join-token', 23));
	it('make the same store changes for replicated services', () => expectScenarios('replicated-orchestrator', 13));
	it('make the same store changes for global services', () => expectScenarios('global-orchestrator', 13));
	it('make the same store changes during updates', () => expectScenarios('updater', 3));
	it('make the same store changes when reaping tasks', () => expectScenarios('task-reaper', 6));
	it('make the same store changes when enforcing constraints', () => expectScenarios('constraint-enforcer', 4));
	it('make the same store changes for jobs', () => expectScenarios('jobs-orchestrator', 24));
});
