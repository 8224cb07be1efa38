import { isDottedQuad, isLoopback } from '../../sim/net/ip-address.ts';
import {
	Journey,
	journeyOf,
	trackConnection,
	type LegSource,
	type Leg,
	type ContainerEndpoint
} from '../../sim/net/journey.ts';
import { Net } from '../../sim/net/net.ts';
import { NetError, NO_ROUTE_MS, type Connection, type RouteOptions } from '../../sim/net/connection.ts';
import { Host } from '../../sim/net/host.ts';
import { sleep, type Process } from '../../sim/process.ts';
import type { Scope } from '../../sim/scope.ts';
import { mayBePublic, type LookupResult } from '../../sim/net/uplink.ts';

/** What a container can reach, and how (networks/routing.ts). */
export interface ContainerRoutes {
	/** The container itself, for journeys. */
	origin?(): Pick<LegSource, 'sender' | 'networks'>;
	/** Addresses of a name, as the embedded DNS server or a hosts file answers; empty for NXDOMAIN. */
	resolve(name: string): string[];
	/** The name that the embedded DNS server has for an address. */
	nameOf?(address: string): string | undefined;
	/** Whether names that no network knows are passed on to the machine's name server, or what happens instead. */
	passesOn(): true | 'failure' | 'no answer';
	/** Where a packet to that address goes from here. */
	route(address: string, port: string): Route;
}

export type Route =
	/** A listener of the machine's or another's card: a key of Host.listen. */
	| {
			kind: 'host';
			machine: string;
			port: string;
			/** The sender's address on the way, unless it's the machine's. */
			source?: string | undefined;
			/** If it leaves through a bridge. */
			inside?: RouteOptions['inside'];
			/** If it's another container. */
			container?: ContainerEndpoint | undefined;
	  }
	/** Nothing answers there. */
	| { kind: 'silence' }
	/** No card on that network has the address: the sender's own kernel says so. */
	| { kind: 'nobody' }
	/** None of the container's networks leads there. */
	| { kind: 'no network' }
	/** The local virtual server has no task behind it. */
	| { kind: 'refused'; service: string };

/**
 * The wires as a container sees them: its own name and loopback, the names that its networks know, addresses behind
 * bridges and overlays. Programs use it as they use the machine's net.
 */
export class ContainerNet extends Net {
	private readonly open = new Set<Connection>();
	/** The name by which each address was last found. */
	private readonly names = new Map<string, string>();

	/** @param scope when it ends, the kernel closes what the container's programs have left open */
	constructor(
		scope: Scope,
		readonly outside: Net,
		/** The machine it runs on. */
		private readonly machine: string,
		private readonly hostname: string,
		private readonly routes: ContainerRoutes,
		/** The ID of the container whose network namespace it's in. */
		private readonly namespace: string
	) {
		super(scope.sim);
		scope.onEnd(() => this.open.forEach((connection) => connection.close()));
	}

	override all(): Host[] {
		return [];
	}

	override find(name: string): Host | undefined {
		if (name === this.hostname || isLoopback(name)) return new Host(this.hostname, '127.0.0.1');
		if (isDottedQuad(name)) {
			const distant = this.outside.isExternal(name) ? this.outside.find(name)?.distant : undefined;
			// The machine is one more router on the way.
			return new Host(name, name, false, distant && { ...distant, hops: distant.hops + 1 });
		}
		const address = this.resolve(name)[0];
		if (address !== undefined) return new Host(address, address);
		this.noteUnknown(name);
		return undefined;
	}

	override resolve(name: string): string[] {
		const addresses = this.routes.resolve(name);
		for (const address of addresses) this.names.set(address, name);
		return addresses;
	}

	private departure(asked: string, key: string): LegSource {
		return { from: this.machine, ...this.routes.origin?.(), asked, key };
	}

	/** A connection that's no part of somebody's request is a journey of its own. */
	private setOut({ sender }: LegSource): void {
		const journey = journeyOf(this.sim.trace);
		const isEarlier = journey?.by === 'program' && journey.legs[0]?.sender?.name === sender?.name;
		if (!journey || isEarlier) this.sim.trace.journey = new Journey(this.sim, 'program');
	}

	private noteDeadEnd(leg: Leg): void {
		const journey = journeyOf(this.sim.trace);
		journey?.legs.push(leg);
		if (journey?.by === 'program' && journey.legs.length === 1) journey.end();
	}

	private noteUnknown(name: string): void {
		const departure = this.departure(name, '');
		if (!mayBePublic(name)) this.setOut(departure);
		this.noteDeadEnd({ ...departure, kind: 'unknown name', name });
	}

	override *lookup(name: string): Process<LookupResult> {
		const known = this.resolve(name);
		if (known.length === 0) this.noteDeadEnd({ ...this.departure(name, ''), kind: 'unknown name', name });
		if (known.length > 0 || !mayBePublic(name)) return known;
		const passesOn = this.routes.passesOn();
		const found = passesOn === true ? yield* this.outside.lookup(name, this.machine) : passesOn;
		if (typeof found !== 'string' && found.length > 0) journeyOf(this.sim.trace)?.publicNames.push(name);
		return found;
	}

	override *nameOf(address: string): Process<string | undefined | 'no answer'> {
		return this.routes.nameOf?.(address) ?? (yield* this.outside.nameOf(address));
	}

	override *connect(
		_from: string,
		to: string,
		port: string,
		timeoutMs = 130_000,
		passage: RouteOptions = {}
	): Process<Connection> {
		const host = this.find(to);
		if (!host) throw new NetError('unknown host');
		const route = this.routes.route(host.address, port);
		const { trace } = this.sim;
		const departure = this.departure(this.names.get(host.address) ?? host.address, port);
		const isToOthers = route.kind !== 'host' || route.container !== undefined || route.port === port;
		if (isToOthers && !passage.isCheck && !this.outside.isExternal(host.address)) this.setOut(departure);
		if (route.kind === 'host') {
			const { machine: from } = this;
			const connecting = this.outside.connect(from, route.machine, route.port, timeoutMs, {
				...passage,
				departure,
				origin: { namespace: this.namespace, dialled: host.address },
				seenAs: route.source,
				inside: route.inside
			});
			const connection = yield* route.container
				? trackConnection(trace, { ...departure, ...route.container, kind: 'container', key: route.port }, connecting)
				: connecting;
			this.open.add(connection);
			const close = (): void => {
				this.open.delete(connection);
				connection.close();
			};
			return { ...connection, close };
		}
		this.noteDeadEnd(
			route.kind === 'refused'
				? { ...departure, kind: 'no task', service: route.service }
				: {
						...departure,
						kind: 'no route',
						address: host.address,
						isOverlap: route.kind === 'nobody' && this.outside.isHosted && this.outside.find(host.address) !== undefined
					}
		);
		if (route.kind === 'refused' || route.kind === 'no network') throw new NetError(route.kind);
		const isTold = route.kind === 'nobody' && timeoutMs >= NO_ROUTE_MS;
		yield* sleep(isTold ? NO_ROUTE_MS : timeoutMs);
		throw new NetError(isTold ? 'unreachable' : 'timeout');
	}

	override datagram(_from: string, to: string, key: string, text: string, onAnswer: (text?: string) => void): void {
		const dialled = this.find(to)?.address ?? to;
		const route = this.routes.route(dialled, key);
		if (route.kind === 'refused') onAnswer();
		else if (route.kind === 'host')
			this.outside.datagram(this.machine, route.machine, route.port, text, onAnswer, {
				origin: { namespace: this.namespace, dialled },
				seenAs: route.source,
				inside: route.inside
			});
	}

	override *ping(
		_from: string,
		to: string,
		timeoutMs: number,
		_key?: string,
		passage?: RouteOptions
	): Process<number | 'nobody' | undefined> {
		const host = this.find(to);
		const route = host && this.routes.route(host.address, 'icmp');
		if (route?.kind === 'nobody') return 'nobody';
		if (route?.kind === 'no network') throw new NetError('no network');
		if (route?.kind !== 'host') {
			yield* sleep(timeoutMs);
			return undefined;
		}
		return yield* this.outside.ping(this.machine, route.machine, timeoutMs, route.port, {
			...passage,
			origin: { namespace: this.namespace, dialled: host!.address },
			seenAs: route.source,
			inside: route.inside
		});
	}
}
