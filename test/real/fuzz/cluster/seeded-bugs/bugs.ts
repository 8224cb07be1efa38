import type { Invariant } from '../invariants.ts';

/** A deliberate one-line bug in the simulation, used to test that the fuzzer finds it. */
export interface SeededBug {
	readonly name: string;
	/** Path relative to src/core. */
	readonly file: string;
	/** The correct code: part of a line that occurs exactly once in the file. */
	readonly right: string;
	/** The buggy code that replaces `right`. */
	readonly wrong: string;
	/** The bug must violate at least one of these invariants. */
	readonly breaks: readonly (Invariant | 'no crash')[];
	/** A seed that exposes the bug. If it stops working, others are tried, and `swarmlab fuzz cluster --bugs` prints the new one. */
	readonly seed: number;
}

export const SEEDED_BUGS: readonly SeededBug[] = [
	{
		name: "a vote isn't written to the disk",
		file: 'swarm/manager/raft/raft-host.ts',
		right: 'storage.setHardState(ready.hardState)',
		wrong: "storage.setHardState({ ...ready.hardState, vote: '0' })",
		breaks: ['what a manager says it has is on its disk'],
		seed: 4
	},
	{
		name: 'a commit without a quorum',
		file: 'raft/quorum.ts',
		right: 'indexes[majority(voters.length) - 1]!',
		wrong: 'indexes[0]',
		breaks: ['no committed entry is ever lost'],
		seed: 1
	},
	{
		name: 'a manager votes twice in a term',
		file: 'raft/election.ts',
		right: 'raft.vote !== from',
		wrong: 'false',
		breaks: ['one vote per manager and term', 'one leader per term'],
		seed: 4
	},
	{
		name: 'a vote for a candidate with an older log',
		file: 'raft/election.ts',
		right: '!raft.log.isUpToDate({ term: logTerm, index })',
		wrong: 'false',
		breaks: ['a leader has every committed entry', 'no committed entry is ever lost'],
		seed: 6
	},
	{
		name: "a follower doesn't compare the entry before new ones",
		file: 'raft/log.ts',
		right: '!this.matchTerm(prev)',
		wrong: 'false',
		breaks: ['the same entry has the same entries before it', 'no crash'],
		seed: 5
	},
	{
		name: 'a heartbeat commits what the follower may not have',
		file: 'raft/replicate.ts',
		right: 'Math.min(progress.match, raft.log.committed)',
		wrong: 'raft.log.committed',
		breaks: ['no committed entry is ever lost', 'a repaired cluster gets to where it should be'],
		seed: 7
	},
	{
		name: "a client is told of success before it's committed",
		file: 'swarm/manager/raft/raft-proposals.ts',
		right: 'this.options.onProposed()',
		wrong: '(this.finish(requestId), this.options.onProposed())',
		breaks: ['what a client was told stays true'],
		seed: 1
	},
	{
		name: "a service isn't removed",
		file: 'swarm/manager/controlapi/control-services.ts',
		right: "tx.delete('service', id)",
		wrong: 'undefined',
		breaks: ['what a client was told stays true'],
		seed: 11
	},
	{
		name: 'scaling down keeps one task too many',
		file: 'swarm/orchestrator/replicated.ts',
		right: 'order.slice(wanted)',
		wrong: 'order.slice(wanted + 1)',
		breaks: ['a repaired cluster gets to where it should be'],
		seed: 26
	},
	{
		name: 'a slot number is given twice',
		file: 'swarm/orchestrator/slot.ts',
		right: '!taken.has(slot)',
		wrong: 'true',
		breaks: ['one task per slot, unless the update order allows two'],
		seed: 2
	},
	{
		name: 'a task that is replaced should still run',
		file: 'swarm/orchestrator/restart.ts',
		right: "tx.update('task', { ...task, desiredState: 'SHUTDOWN' })",
		wrong: 'undefined',
		breaks: ['one task per slot, unless the update order allows two'],
		seed: 6
	},
	{
		name: 'every update starts the new task first',
		file: 'swarm/orchestrator/update.ts',
		right: "this.config.order === 'START_FIRST'",
		wrong: 'true',
		breaks: ['one task per slot, unless the update order allows two'],
		seed: 6
	},
	{
		name: "drained nodes aren't emptied",
		file: 'swarm/orchestrator/task.ts',
		right: "node.spec.availability === 'DRAIN'",
		wrong: 'false',
		breaks: ['drained nodes end up empty'],
		seed: 8
	},
	{
		name: 'drained nodes get new tasks',
		file: 'swarm/scheduler/filters.ts',
		right: "node.spec.availability === 'ACTIVE'",
		wrong: 'true',
		breaks: ['tasks go to nodes that their constraints allow'],
		seed: 5
	},
	{
		name: 'the scheduler ignores constraints',
		file: 'swarm/scheduler/filters.ts',
		right: 'nodeMatches(wanted, node)',
		wrong: 'true',
		breaks: ['tasks go to nodes that their constraints allow'],
		seed: 2
	},
	{
		name: '== means !=',
		file: 'swarm/constraint.ts',
		right: "op === '==' ? equal : !equal",
		wrong: '!equal',
		breaks: ['tasks go to nodes that their constraints allow'],
		seed: 2
	},
	{
		name: 'a global service starts no tasks',
		file: 'swarm/orchestrator/global.ts',
		right: 'tasks.length === 0',
		wrong: 'false',
		breaks: ['a repaired cluster gets to where it should be'],
		seed: 3
	},
	{
		name: 'the spread is off by one',
		file: 'swarm/scheduler/spread.ts',
		right: 'ofService < 0',
		wrong: 'ofService < -1',
		breaks: ['a new task goes to a node with the fewest'],
		seed: 19
	},
	{
		name: 'two services get the same port',
		file: 'swarm/allocator/ports.ts',
		right: '{ ...port, publishedPort: number }',
		wrong: '{ ...port, publishedPort: DYNAMIC_FIRST }',
		breaks: ['ports are unique'],
		seed: 75
	},
	{
		name: "a new leader gives away an address that's in use",
		file: 'swarm/allocator/networks.ts',
		right: 'attachment.addresses.some(Boolean)',
		wrong: 'false',
		breaks: ['addresses are unique'],
		seed: 100
	},
	{
		name: "a task that has ended frees another's address",
		file: 'swarm/allocator/networks.ts',
		right: 'held.owner === owner',
		wrong: 'true',
		breaks: ['addresses are unique'],
		seed: 10
	},
	{
		name: 'a new leader takes running tasks back to pending',
		file: 'swarm/allocator/allocator.ts',
		right: "isBefore(task.status.state, 'PENDING')",
		wrong: 'true',
		breaks: ['task states never move backwards'],
		seed: 4
	},
	{
		name: "a program isn't stopped when its task should end",
		file: 'swarm/agent/task-runner.ts',
		right: "this.isClosing || isAtLeast(this.task.desiredState, 'SHUTDOWN')",
		wrong: 'this.isClosing',
		breaks: ['a repaired cluster gets to where it should be', 'drained nodes end up empty'],
		seed: 6
	},
	{
		name: 'a task is said to run because of a heartbeat',
		file: 'swarm/agent/agent.ts',
		right: 'this.causes.get(status) ?? cause',
		wrong: '0',
		breaks: ['every reason is true'],
		seed: 2
	},
	{
		name: "a node's availability is missing in the API",
		file: 'engine/cluster/convert/node.ts',
		right: 'spec.availability.toLowerCase()',
		wrong: 'spec.availability',
		breaks: ['every API response is valid'],
		seed: 1
	}
];
