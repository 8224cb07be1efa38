import type { LogLine } from '../agent/controller.ts';
import type { Task } from '../objects.ts';
import type { LogSubscribeOptions } from '../swarm.ts';

/** Selects the services and tasks whose logs are requested. */
export interface LogSelector {
	serviceIds: string[];
	taskIds: string[];
}

export function selects({ taskIds, serviceIds }: LogSelector, task: Task): boolean {
	return taskIds.includes(task.id) || serviceIds.includes(task.serviceId ?? '');
}

/** Asks an agent to start or stop publishing logs. Sent over the agent's session. */
export interface SubscriptionMessage {
	id: string;
	selector: LogSelector;
	options: LogSubscribeOptions;
	/** True if the subscription was cancelled. */
	close: boolean;
}

/**
 * A request to the leader's log broker. A `subscribe` call blocks until the subscription ends, and the lines are sent
 * separately over the 'logs.deliver' protocol.
 */
export type LogRequest =
	| { op: 'subscribe'; id: string; subscriber: string; selector: LogSelector; options: LogSubscribeOptions }
	| { op: 'unsubscribe'; id: string }
	| {
			op: 'publish';
			id: string;
			nodeId: string;
			serviceId: string;
			taskId: string;
			lines: LogLine[];
	  }
	/** Sent when a node has published all of its logs. */
	| { op: 'published'; id: string; nodeId: string };

/** A batch of log lines, sent from the leader to the subscriber's manager. */
export interface Delivery {
	id: string;
	nodeId: string;
	serviceId: string;
	taskId: string;
	lines: LogLine[];
}
