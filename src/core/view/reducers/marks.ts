import type { SeenEvent } from '../cluster.ts';

/** Identifies an object in the diagrams. Used to look up the last trace event that changed it. */
export type MarkKey =
	`${'machine' | 'raft' | 'commit' | 'node' | 'service' | 'task' | 'empty' | 'forward'} ${string}` | 'partition';

/** Matches the labels of the control API's calls, which a follower forwards to the leader. */
const CONTROL_CALL = /^(?:get|list|create|update|remove) (?!container)/;

/** Returns the key of the diagram object that an event changes, if any. */
export function markOf(event: SeenEvent): MarkKey | undefined {
	switch (event.type) {
		case 'machine':
		case 'engine.swarm':
			return `machine ${event.where}`;
		case 'raft.role':
		case 'raft.stop':
			return `raft ${event.where}`;
		case 'raft.commit':
			return `commit ${event.where}`;
		case 'node.state':
		case 'node.spec':
			return `node ${event.node.id}`;
		case 'service.change':
			return `service ${event.service.id}`;
		case 'task.state':
		case 'task.gone':
			return `task ${event.task.id}`;
		case 'scheduler.wait':
			return `task ${event.taskId}`;
		case 'volume.empty':
			return `empty ${event.where} ${event.name}`;
		case 'net.send':
			return event.kind === 'C' && !event.reply && CONTROL_CALL.test(event.what)
				? `forward ${event.from} ${event.to}`
				: undefined;
		case 'net.partition':
			return 'partition';
		default:
			return undefined;
	}
}
