import { NetError, type Connection } from './net.ts';
import type { Process } from './process.ts';
import type { Trace } from './trace.ts';

/** A container that a connection leads to. */
export interface Destination {
	/** '' for a container of nobody's service. */
	taskId: string;
	/** 'web.1', or the container's name. */
	name: string;
	machine: string;
}

export interface ContainerLeg extends Destination {
	kind: 'container';
	/** The machine that the connection comes from, and the key of Host.listen that it goes to. */
	from: string;
	key: string;
	state: 'connecting' | 'refused' | 'connected' | 'answered';
	/** 0 unless it has answered in HTTP. */
	status: number;
}

export type Leg =
	| ContainerLeg
	| { kind: 'no task'; service: string }
	| { kind: 'unknown name'; name: string }
	| { kind: 'no route'; address: string };

/**
 * The way of one visitor's request through the mesh, proxies and applications. Like a cause, it's passed on to every timer,
 * message and process that the request starts (`Trace.journey`), so programs needn't know about it.
 */
export class Journey {
	readonly legs: Leg[] = [];
	isOver = false;
}

/** The journey that the running code is part of. */
export function journeyOf({ journey }: Trace): Journey | undefined {
	return journey?.isOver === false ? journey : undefined;
}

/** Opens a connection to a container, and notes in the journey how far it gets. @throws NetError */
export function* travel(
	trace: Trace,
	to: Omit<ContainerLeg, 'kind' | 'state' | 'status'>,
	connecting: Process<Connection>
): Process<Connection> {
	const journey = journeyOf(trace);
	if (!journey) return yield* connecting;
	const leg: ContainerLeg = { kind: 'container', ...to, state: 'connecting', status: 0 };
	journey.legs.push(leg);
	let connection: Connection;
	try {
		connection = yield* connecting;
	} catch (error) {
		if (error instanceof NetError && error.kind === 'refused') leg.state = 'refused';
		throw error;
	}
	leg.state = 'connected';
	return {
		...connection,
		*read() {
			const text = yield* connection.read();
			if (text === undefined || leg.status > 0) return text;
			// A greeting of TLS is no answer yet.
			if (!text.startsWith('\x16')) leg.state = 'answered';
			leg.status = Number(/^HTTP\/[\d.]+ (\d{3})/.exec(text)?.[1] ?? 0);
			return text;
		}
	};
}
