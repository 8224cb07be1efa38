import type { Hop, JourneyReport } from '../trace-events.ts';
import type { Rule } from './firewall.ts';
import type { Flow } from './packet.ts';
import type { Connection, Net, NetError } from './net.ts';
import type { Process } from './process.ts';
import type { Sim } from './sim.ts';
import type { Trace } from './trace.ts';

/** A container that a connection leads to, or comes from. */
export interface Destination {
	/** '' for a container of nobody's service. */
	taskId: string;
	/** 'web.1', or the container's name. */
	name: string;
	machine: string;
}

/** Where a leg begins. */
export interface Departure extends Pick<Hop, 'rule' | 'order'> {
	/** The machine, and the container on it if it's one that connects. */
	from: string;
	sender?: Destination | undefined;
	/** IDs of the sender's networks, without ingress. */
	networks?: string[];
	/** The name or address that the sender asked for. */
	asked?: string;
	/** The key of Host.listen that it goes to. */
	key: string;
}

interface Progress {
	state: 'connecting' | 'refused' | 'connected' | 'answered';
	/** 0 unless it has answered in HTTP. */
	status: number;
	/** The first things that each side has said. */
	question?: string;
	answer?: string;
	/** The far end has hung up without an answer. Whoever it was waiting for isn't to blame. */
	isCut?: true;
	/** The server has sent its certificate to a client that wants a page. */
	hasCertificate?: true;
	/** A packet was too large for the link between the two machines. */
	isTooLarge?: true;
	/** The connection's packets, and the firewall rule that stopped the first one. */
	flow?: Flow;
	stoppedBy?: Rule | undefined;
	/** Why the program at the far end has turned it down. */
	refusal?: 'refused login' | 'no proxy route' | 'no server';
}

type Target = ({ kind: 'container' } & Destination) | { kind: 'machine'; machine: string };

export type ConnectionLeg = Departure & Target & Progress;
export type ContainerLeg = Extract<ConnectionLeg, { kind: 'container' }>;

export type Leg =
	| ConnectionLeg
	| (Departure &
			(
				| { kind: 'no task'; service: string }
				| { kind: 'unknown name'; name: string }
				| { kind: 'no route'; address: string; /** A machine has it. */ isOverlap?: boolean }
			));

/** A request that takes longer is reported while it's still waiting. */
const WAITING_MS = 1000;

/**
 * The way of one request through the mesh, proxies and applications. Like a cause, it's passed on to every timer,
 * message and process that the request starts (`Trace.journey`), so programs needn't know about it.
 */
export class Journey {
	readonly legs: Leg[] = [];
	/** Names that no network knew, but the internet did. */
	readonly publicNames: string[] = [];
	readonly begunAt: number;
	isOver = false;
	/** What the trace was last told about it. */
	report: JourneyReport | undefined;
	/** Visitors judge for themselves whether they've got their page. */
	visit: { site: string; isServed: boolean } | undefined;

	constructor(
		private readonly sim: Sim,
		readonly by: JourneyReport['by'],
		readonly url = ''
	) {
		this.begunAt = sim.now;
	}

	end(): void {
		if (this.isOver) return;
		this.isOver = true;
		this.sim.trace.reportJourney?.(this);
	}
}

/** The journey that the running code is part of. */
export function journeyOf({ journey }: Trace): Journey | undefined {
	return journey?.isOver === false ? journey : undefined;
}

/** Makes a journey of one request, unless it's part of a visitor's. */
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

/** Makes a journey of a plain connection, which ends once it's open. A container's net reports its connections by itself. */
export function asConnection(net: Net, connecting: Process<Connection>): Process<Connection> {
	return 'outside' in net ? connecting : asJourney(net, 'command', '', connecting);
}

/** Notes in the current journey that a connection's first packet has met the firewalls. */
export function noteFirstPacket({ trace }: Sim, flow: Flow, stoppedBy: Rule | undefined): void {
	const leg = journeyOf(trace)?.legs.findLast(({ key }) => key === flow.key);
	if (leg && 'state' in leg && !leg.flow) Object.assign(leg, { flow, stoppedBy });
}

/** The program that has just got a request turns it down. */
export function noteRefusal({ trace }: Sim, refusal: NonNullable<Progress['refusal']>): void {
	const leg = journeyOf(trace)?.legs.at(-1);
	if (leg && 'state' in leg && leg.question !== undefined) leg.refusal = refusal;
}

/** A greeting of TLS is neither a question nor an answer. */
const isGreeting = (text: string): boolean => text[0] === '\x16';

function* readThrough<R>(connection: Connection, hear: (text: string | undefined) => R): Process<R> {
	return hear(yield* connection.read());
}

/**
 * Opens a connection, and notes in the journey how far it gets.
 * @param to becomes the leg, so it has to be a new object
 * @throws NetError
 */
export function* travel(trace: Trace, to: Departure & Target, connecting: Process<Connection>): Process<Connection> {
	const journey = journeyOf(trace);
	if (!journey) return yield* connecting;
	const leg = to as ConnectionLeg;
	leg.state = 'connecting';
	leg.status = 0;
	// A program may keep its connection for ever, so its journey ends with the first answer.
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
	const hearOrEnd = (text: string | undefined): string | undefined => {
		if (text === undefined && leg.state === 'connected' && !isClosed) leg.isCut = true;
		return hear(text);
	};
	const hear = (text: string | undefined): string | undefined => {
		if (text && isGreeting(text) && journey.url !== '') leg.hasCertificate = true;
		if (!text || journey.isOver || leg.status > 0 || isGreeting(text)) return text;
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
			if (!isGreeting(text)) leg.question ??= text;
			return connection.write(text);
		},
		read: () => readThrough(connection, hearOrEnd),
		poll: () => hear(connection.poll()),
		close() {
			isClosed = true;
			connection.close();
			own?.end();
		}
	};
}
