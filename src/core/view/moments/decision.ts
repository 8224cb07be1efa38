// The moment in which the scheduler decides where a task goes.
import type { ClusterView, SeenEvent } from '../cluster.ts';
import type { EventSource } from './consequences.ts';
import type { Moment, Story } from './story.ts';

/**
 * @param event the scheduler's report
 * @param at a later event after which the store has the task's error, if it has to wait
 */
export function decisionMoment(event: SeenEvent, taskId: string, at: Moment['at'] = event): Moment {
	return { at, diagram: 'replicas', statement: { is: 'event', event }, tasks: [taskId], isDecision: true };
}

/** Returns the answer to why a task is on its node, or on none. Returns undefined if the scheduler hasn't seen it. */
export function decisionStory(taskId: string, view: ClusterView, log: EventSource): Story | undefined {
	const event = log.find(view.placements.get(taskId)?.seq ?? 0);
	return event && { kind: 'decision', result: undefined, moments: [decisionMoment(event, taskId)] };
}

/**
 * Moves tasks to the nodes that the scheduler has already chosen for them, except for the one that it's deciding about.
 * It stores a round of decisions together, but counts each of them at once.
 */
export function applyEarlierDecisions(view: ClusterView, deciding: string | undefined): void {
	const tasks = view.bestStore()?.tasks;
	for (const [id, { choice }] of view.placements) {
		const task = tasks?.get(id);
		if (choice && task?.state === 'pending' && id !== deciding)
			tasks!.set(id, { ...task, nodeId: choice.nodeId, state: 'assigned', err: '' });
	}
}
