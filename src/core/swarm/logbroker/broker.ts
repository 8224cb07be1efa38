import { Deferred, type Process } from '../../sim/process.ts';
import type { LeaderContext } from '../component.ts';
import { SwarmError } from '../swarm.ts';
import { selects, type Delivery, type LogRequest, type SubscriptionMessage } from './protocol.ts';

export interface BrokerOptions {
	/** Sends a subscription message to an agent. Returns false if the agent isn't connected. */
	sendToAgent(nodeId: string, message: SubscriptionMessage): boolean;
	deliver(subscriber: string, delivery: Delivery): void;
}

interface Subscription {
	message: SubscriptionMessage;
	subscriber: string;
	/** Nodes that the subscription has been sent to. */
	nodes: Set<string>;
	/** Nodes that haven't finished publishing yet. */
	waiting: Set<string>;
	errors: string[];
	over: Deferred<void>;
}

const INCOMPLETE = 'warning: incomplete log stream. some logs could not be retrieved for the following reasons: ';

/**
 * The leader's log broker. It asks nodes to publish the logs of the selected tasks, and forwards the lines to the
 * subscriber.
 *
 * Without `follow`, a subscription ends when all nodes have finished, and then reports any unreachable nodes. With
 * `follow`, it also covers future tasks and lasts until it's cancelled. As in Docker 20.10.24, unassigned tasks are
 * silently skipped.
 *
 * Source: swarmkit manager/logbroker/{broker,subscription}.go.
 */
export class LogBroker {
	private readonly subscriptions = new Map<string, Subscription>();

	constructor(
		private readonly context: LeaderContext,
		private readonly options: BrokerOptions
	) {
		const { store, scope } = context;
		scope.onEnd(
			store.watch((changes) => {
				for (const change of changes) {
					if (change.kind !== 'task' || change.op === 'delete' || !change.object.nodeId) continue;
					for (const subscription of this.subscriptions.values()) {
						if (subscription.message.options.follow && selects(subscription.message.selector, change.object)) {
							this.subscribeNode(subscription, change.object.nodeId);
						}
					}
				}
			})
		);
		scope.onEnd(() => {
			for (const { over } of this.subscriptions.values()) {
				over.reject(new SwarmError('Unavailable', 'error reading from server: EOF'));
			}
		});
	}

	serve(request: LogRequest): Process<string> {
		switch (request.op) {
			case 'subscribe':
				return this.subscribe(request);
			case 'unsubscribe':
				return this.unsubscribe(request.id);
			case 'publish':
				return this.publish(request);
			case 'published':
				return this.published(request.id, request.nodeId);
		}
	}

	/** Called when a node's session ends. */
	nodeDisconnected(nodeId: string): void {
		for (const subscription of this.subscriptions.values()) {
			if (subscription.waiting.has(nodeId)) this.done(subscription, nodeId, `node ${nodeId} disconnected unexpectedly`);
			subscription.nodes.delete(nodeId);
		}
	}

	/** Sends a newly connected node the `follow` subscriptions that match its tasks. */
	nodeConnected(nodeId: string): void {
		for (const subscription of this.subscriptions.values()) {
			const { selector, options } = subscription.message;
			if (!options.follow) continue;
			const hasWanted = this.context.store.tasksOfNode(nodeId).some((task) => selects(selector, task));
			if (hasWanted) this.subscribeNode(subscription, nodeId);
		}
	}

	/** Runs a subscription until it ends. Returns a warning if some logs couldn't be retrieved, and '' otherwise. */
	private *subscribe({ id, subscriber, selector, options }: LogRequest & { op: 'subscribe' }): Process<string> {
		const subscription: Subscription = {
			message: { id, selector, options, close: false },
			subscriber,
			nodes: new Set(),
			waiting: new Set(),
			errors: [],
			over: new Deferred<void>()
		};
		this.subscriptions.set(id, subscription);
		for (const nodeId of this.nodesOf(subscription)) this.subscribeNode(subscription, nodeId);
		this.endIfDone(subscription);
		try {
			yield* subscription.over.wait();
		} finally {
			this.subscriptions.delete(id);
		}
		return subscription.errors.length > 0 && !options.follow ? INCOMPLETE + subscription.errors.join(', ') : '';
	}

	private nodesOf({ message: { selector } }: Subscription): Set<string> {
		const { store } = this.context;
		const tasks = [
			...selector.taskIds.flatMap((id) => store.get('task', id) ?? []),
			...selector.serviceIds.flatMap((id) => store.tasksOfService(id))
		];
		return new Set(tasks.flatMap((task) => task.nodeId ?? []));
	}

	private subscribeNode(subscription: Subscription, nodeId: string): void {
		if (subscription.nodes.has(nodeId)) return;
		subscription.nodes.add(nodeId);
		subscription.waiting.add(nodeId);
		if (!this.options.sendToAgent(nodeId, subscription.message)) {
			this.done(subscription, nodeId, `node ${nodeId} is not available`);
			subscription.nodes.delete(nodeId);
		}
	}

	private done(subscription: Subscription, nodeId: string, error = ''): void {
		if (!subscription.waiting.delete(nodeId)) return;
		if (error !== '') subscription.errors.push(error);
		this.endIfDone(subscription);
	}

	private endIfDone({ message, waiting, over }: Subscription): void {
		if (!message.options.follow && waiting.size === 0) over.resolve();
	}

	private *unsubscribe(id: string): Process<string> {
		const subscription = this.subscriptions.get(id);
		if (!subscription) return '';
		for (const nodeId of subscription.nodes) {
			this.options.sendToAgent(nodeId, { ...subscription.message, close: true });
		}
		subscription.over.resolve();
		return '';
	}

	private *publish({ id, op: _, ...lines }: LogRequest & { op: 'publish' }): Process<string> {
		const subscription = this.subscriptions.get(id);
		if (!subscription) throw new SwarmError('NotFound', 'log subscription not found');
		this.options.deliver(subscription.subscriber, { id, ...lines });
		return '';
	}

	private *published(id: string, nodeId: string): Process<string> {
		const subscription = this.subscriptions.get(id);
		if (subscription) this.done(subscription, nodeId);
		return '';
	}
}
