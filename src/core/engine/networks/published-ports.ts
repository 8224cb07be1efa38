import { trackConnection } from '../../sim/net/journey.ts';
import { NetError, type Connection } from '../../sim/net/connection.ts';
import type { AcceptHandler } from '../../sim/net/host.ts';
import type { Process } from '../../sim/process.ts';
import type { Scope } from '../../sim/scope.ts';
import type { EngineContext } from '../engine-context.ts';
import { destinationOf } from './ingress.ts';
import { relay, RequestFlow } from './request-flow.ts';
import type { BridgedEndpoint } from '../../sim/net/packet.ts';

/** A port of the machine that leads to one container on it. */
export interface PublishedPort {
	/** As the machine's clients see it. */
	port: number;
	/** Key of Host.listen that the container listens on: 'bridge/172.17.0.2:80'. */
	target: string;
	/** For the trace: the container, or its task and service in host mode. */
	name: string;
	service: string;
	taskId: string;
	rule: 'host' | 'container';
	inside: BridgedEndpoint;
}

/** How long a NAT rule waits for a container that does not answer: as long as a client's TCP. */
const CONNECT_TIMEOUT_MS = 130_000;

/** `-p` of single containers and mode=host of services: address translation on this machine alone. */
export class PublishedPorts {
	private readonly open = new Map<number, PublishedPort>();
	/** Told when the table has changed. */
	onChange: () => void = () => {};

	constructor(private readonly context: EngineContext) {}

	list(): PublishedPort[] {
		return [...this.open.values()];
	}

	isTaken(port: number): boolean {
		return this.open.has(port);
	}

	/** @param scope ends with the container */
	publish(published: PublishedPort, scope: Scope): void {
		const { host, sim, net, where } = this.context;
		this.open.set(published.port, published);
		const { name, taskId, target, rule, port } = published;
		const destination = destinationOf({ taskId, taskName: name, machine: where });
		const nextRequest = this.context.nextRequest;
		const open: AcceptHandler = function* (client, isCheck) {
			const at = { client, machine: where, address: host.address, port, isCheck };
			const flow = new RequestFlow(sim, scope, nextRequest, at);
			flow.accept(published.service, rule);
			flow.forward(where, taskId);
			let far: Connection;
			try {
				const connecting = net.connect(where, where, target, CONNECT_TIMEOUT_MS, { seenAs: client });
				far = yield* trackConnection(
					sim.trace,
					{ ...destination, kind: 'container', from: where, key: target, rule },
					connecting
				);
			} catch (error) {
				const isRefused = error instanceof NetError && error.kind === 'refused';
				if (isRefused) flow.refusedBy(name, Number(/\d+$/.exec(target)));
				else flow.fail('timeout');
				// Otherwise, the client has given up first.
				if (!(error instanceof NetError)) throw error;
				return isRefused ? 'refused' : 'silent';
			}
			return (near): Process =>
				relay(scope, near, far, {
					asked: () => flow.tell(),
					first: (text) => flow.reply({ id: taskId, name, machine: where }, text),
					none: () => flow.unanswered()
				});
		};
		host.listenVia(`tcp/${port}`, scope, open, () => published.inside);
		scope.onEnd(() => {
			if (this.open.get(port) === published) this.open.delete(port);
			this.onChange();
		});
		this.onChange();
	}
}
