import type { Hop, JourneyReport } from '../../trace-events.ts';
import type { Rule } from './firewall.ts';
import type { Flow } from './packet.ts';
import type { Net } from './net.ts';
import type { Connection, NetError } from './connection.ts';
import type { Process } from '../process.ts';
import type { Sim } from '../sim.ts';
import type { Trace } from '../trace.ts';

/** The container at one end of a connection. */
export interface ContainerEndpoint {
	/** The ID of the container's task, or '' if it doesn't belong to a service. */
	taskId: string;
	/** The task's name, such as 'web.1', or the name of a standalone container. */
	name: string;
	machine: string;
}

/** The sending side of one leg (one connection) of a request's journey. */
export interface LegSource extends Pick<Hop, 'rule' | 'order'> {
	/** The sending machine. If a container on it opens the connection, `sender` is set too. */
	from: string;
	sender?: ContainerEndpoint | undefined;
	/** The IDs of the sender's networks, excluding the ingress network. */
	networks?: string[];
	/** The hostname or address that the sender dialled. */
	asked?: string;
	/** The destination's listener key, such as 'tcp/80' (see `Host.listen`). */
	key: string;
}

interface LegProgress {
	state: 'connecting' | 'refused' | 'connected' | 'answered';
	/** The HTTP status of the response, or 0 if there is no HTTP response. */
	status: number;
	/** The first data that the client sent. `answer` is the first data that the server sent. */
	question?: string;
	answer?: string;
	/**
	 * True if the server closed the connection without responding. The failure is then attributed to this server, not to
	 * its upstreams.
	 */
	isCut?: true;
	/** True if the server has sent its TLS certificate during an HTTPS request. */
	hasCertificate?: true;
	/** A packet was too large for the link between the two machines. */
	isTooLarge?: true;
	/** The connection's flow. If a firewall blocked its first packet, `stoppedBy` is the blocking rule. */
	flow?: Flow;
	stoppedBy?: Rule | undefined;
	/** The reason why the server application rejected the request. */
	refusal?: 'refused login' | 'no proxy route' | 'no server';
}

type Target = ({ kind: 'container' } & ContainerEndpoint) | { kind: 'machine'; machine: string };

export type ConnectionLeg = LegSource & Target & LegProgress;
export type ContainerLeg = Extract<ConnectionLeg, { kind: 'container' }>;

export type Leg =
	| ConnectionLeg
	| (LegSource &
			(
				| { kind: 'no task'; service: string }
				| { kind: 'unknown name'; name: string }
				| { kind: 'no route'; address: string; /** True if a machine has this address. */ isOverlap?: boolean }
			));

/** After this many virtual ms, a pending request is reported to the trace without waiting for it to finish. */
export const WAITING_MS = 1000;

/**
 * The path of one request through the routing mesh, proxies and applications. The current journey (`Trace.journey`)
 * propagates automatically to every timer, message and process that the request starts.
 */
export class Journey {
	readonly legs: Leg[] = [];
	/** Names that were resolved by public DNS, because no Docker network had them. */
	readonly publicNames: string[] = [];
	readonly startedAt: number;
	isOver = false;
	/** The previous request on the same connection, if the client has kept it open. */
	follows: Journey | undefined;
	/** The last report about this journey that was emitted to the trace. */
	report: JourneyReport | undefined;
	/** For a simulated visitor's request: the site, and whether the visitor received the page. */
	visit: { site: string; isServed: boolean } | undefined;
	entry: JourneyReport['entry'];

	constructor(
		private readonly sim: Sim,
		readonly by: JourneyReport['by'],
		readonly url = ''
	) {
		this.startedAt = sim.now;
	}

	end(): void {
		if (this.isOver) return;
		this.isOver = true;
		this.sim.trace.reportJourney?.(this);
	}
}

/** Returns the unfinished journey that the running code belongs to, if any. */
export function journeyOf({ journey }: Trace): Journey | undefined {
	return journey?.isOver === false ? journey : undefined;
}

/** Runs `request` and records its path as a new journey. A simulated visitor's request keeps its existing journey. */
export function* asJourney<R>(
	{ sim }: Pick<Net, 'sim'>,
	by: 'browser' | 'command',
	url: string,
	request: Process<R>
): Process<R> {
	const { trace } = sim;
	if (journeyOf(trace)?.by === 'visitor') return yield* request;
	const journey = (trace.journey = new Journey(sim, by, url));
	const waiting = sim.after(WAITING_MS, () => trace.reportJourney?.(journey));
	try {
		return yield* request;
	} finally {
		waiting.cancel();
		journey.end();
	}
}

/**
 * Records a connection attempt as a journey, which ends once the connection is open. Skipped in containers, whose
 * network records connections itself.
 */
export function asConnection(net: Net, connecting: Process<Connection>): Process<Connection> {
	return 'outside' in net ? connecting : asJourney(net, 'command', '', connecting);
}

/** Records the firewall verdict for a connection's first packet in the current journey. */
export function recordFirstPacket({ trace }: Sim, flow: Flow, stoppedBy: Rule | undefined): void {
	const leg = journeyOf(trace)?.legs.findLast(({ key }) => key === flow.key);
	if (leg && 'state' in leg && !leg.flow) Object.assign(leg, { flow, stoppedBy });
}

/** Records in the current journey that the server application rejected the request. */
export function recordRefusal({ trace }: Sim, refusal: NonNullable<LegProgress['refusal']>): void {
	const leg = journeyOf(trace)?.legs.at(-1);
	if (leg && 'state' in leg && leg.question !== undefined) leg.refusal = refusal;
}

/** Returns true for TLS handshake messages, which don't count as a request or response. */
const isTlsHandshake = (text: string): boolean => text[0] === '\x16';

function* readThrough<R>(connection: Connection, onData: (text: string | undefined) => R): Process<R> {
	return onData(yield* connection.read());
}

/**
 * Opens a connection, and records its progress as a leg of the current journey.
 * @param to the leg's endpoints. This object is mutated, so it must not be shared.
 * @throws NetError
 */
export function* trackConnection(
	trace: Trace,
	to: LegSource & Target,
	connecting: Process<Connection>
): Process<Connection> {
	const first = journeyOf(trace);
	if (!first) return yield* connecting;
	let journey = first;
	let leg = to as ConnectionLeg;
	leg.state = 'connecting';
	leg.status = 0;
	// A journey that a program started ends with the first response, because the program may keep its connection open
	// forever.
	const own = journey.by === 'program' && journey.legs.length === 0 ? journey : undefined;
	journey.legs.push(leg);
	let connection: Connection;
	try {
		connection = yield* connecting;
	} catch (error) {
		if ((error as Partial<NetError>).kind === 'refused') leg.state = 'refused';
		own?.end();
		throw error;
	}
	leg.state = 'connected';
	let isClosed = false;
	const onRead = (text: string | undefined): string | undefined => {
		if (text === undefined && leg.state === 'connected' && !isClosed) leg.isCut = true;
		return onData(text);
	};
	const onData = (text: string | undefined): string | undefined => {
		if (text && isTlsHandshake(text) && journey.url !== '') leg.hasCertificate = true;
		if (!text || journey.isOver || leg.status > 0 || isTlsHandshake(text)) return text;
		leg.state = 'answered';
		leg.answer ??= text;
		leg.status = Number(/^HTTP\/[\d.]+ (\d{3})/.exec(text)?.[1] ?? 0);
		own?.end();
		return text;
	};
	return {
		local: connection.local,
		remote: connection.remote,
		write(text) {
			const current = journeyOf(trace);
			if (current?.follows === journey) {
				const { question: _question, answer: _answer, refusal: _refusal, ...path } = leg;
				leg = { ...path, state: 'connected', status: 0 };
				journey = current;
				journey.legs.push(leg);
			}
			if (!isTlsHandshake(text)) leg.question ??= text;
			return connection.write(text);
		},
		read: () => readThrough(connection, onRead),
		poll: () => onData(connection.poll()),
		close() {
			isClosed = true;
			connection.close();
			own?.end();
		}
	};
}
