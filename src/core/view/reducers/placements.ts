import type { NodeFinding, SchedulerChoice } from '../../trace-events.ts';
import type { SeenEvent } from '../cluster.ts';

/** What the scheduler found when it last looked for a node for one task. */
export interface Placement {
	/** The sequence number of the event that reports the decision. */
	seq: number;
	nodes: readonly NodeFinding[];
	/** Undefined if no node was suitable. */
	choice?: SchedulerChoice;
}

/** @param placements by task ID */
export function reducePlacements(placements: Map<string, Placement>, event: SeenEvent): void {
	if (event.type === 'scheduler.assign') {
		const choice = event.choice.value;
		placements.set(event.taskId, { seq: event.seq, nodes: choice.nodes, choice });
	} else if (event.type === 'scheduler.wait')
		placements.set(event.taskId, { seq: event.seq, nodes: event.nodes.value });
	else if (event.type === 'scheduler.retry')
		for (const id of event.taskIds)
			placements.set(id, { seq: placements.get(id)?.seq ?? event.seq, nodes: event.nodes });
	else if (event.type === 'task.gone') placements.delete(event.task.id);
}
