import { NetError } from '../../sim/net/connection.ts';
import { waitFor, type Proc, type Process } from '../../sim/process.ts';
import type { Scope } from '../../sim/scope.ts';
import { selects, type LogRequest, type SubscriptionMessage } from '../logbroker/protocol.ts';
import { SwarmError } from '../swarm.ts';
import type { LogReader } from './controller.ts';
import type { TaskRunner } from './task-runner.ts';
import type { Worker } from './worker.ts';

/**
 * Publishes the logs of this node's tasks to matching subscriptions, for the duration of a session.
 *
 * Source: swarmkit agent/worker.go, Subscribe; agent/agent.go, Publisher.
 */
export class LogPublisher {
	private readonly publishing = new Map<string, { scope: Scope; unwatch: () => void }>();

	constructor(
		private readonly nodeId: string,
		/** The session's scope. */
		private readonly scope: Scope,
		private readonly worker: Worker,
		private readonly call: (request: LogRequest) => Process<unknown>
	) {}

	handleSubscription(message: SubscriptionMessage): void {
		const { id, options, close } = message;
		if (close) {
			this.stop(id);
			return;
		}
		if (this.publishing.has(id)) return;
		const scope = this.scope.child(`logs ${id}`);
		const publish = (runner: TaskRunner): Proc =>
			scope.spawn(this.publishTask(message, runner), { name: `logs of ${runner.task.id}` });
		const unwatch = options.follow
			? this.worker.onTask((runner) => {
					if (selects(message.selector, runner.task)) publish(runner);
				})
			: () => {};
		this.publishing.set(id, { scope, unwatch });
		scope.onEnd(unwatch);
		const running = this.worker.running().filter((runner) => selects(message.selector, runner.task));
		scope.spawn(this.publishAll(message, running.map(publish)), { name: 'logs' });
	}

	private stop(id: string): void {
		const open = this.publishing.get(id);
		this.publishing.delete(id);
		open?.unwatch();
		open?.scope.end();
	}

	/**
	 * Waits until the current tasks' logs are published. Then, unless --follow is set, reports that this node has
	 * finished.
	 */
	private *publishAll({ id, options }: SubscriptionMessage, procs: readonly Proc[]): Process {
		for (const proc of procs) yield* waitFor(proc);
		if (options.follow) return 0;
		this.publishing.delete(id);
		yield* this.send({ op: 'published', id, nodeId: this.nodeId });
		return 0;
	}

	private *publishTask({ id, options }: SubscriptionMessage, runner: TaskRunner): Process {
		const { id: taskId, serviceId = '' } = runner.task;
		let reader: LogReader | undefined;
		try {
			reader = yield* runner.logs(options);
			for (;;) {
				const lines = yield* reader?.read() ?? nothing();
				if (!lines) return 0;
				const isDelivered = yield* this.send({ op: 'publish', id, nodeId: this.nodeId, serviceId, taskId, lines });
				if (!isDelivered) return 0;
			}
		} finally {
			reader?.close();
		}
	}

	/** Sends a request to the log broker. Returns false if the request fails. */
	private *send(request: LogRequest): Process<boolean> {
		try {
			yield* this.call(request);
			return true;
		} catch (error) {
			if (error instanceof NetError || error instanceof SwarmError) return false;
			throw error;
		}
	}
}

function* nothing(): Process<undefined> {
	return undefined;
}
