import { noteFirstPacket, travel } from '../journey.ts';
import type { Link, Net } from '../net.ts';
import { filter, isVxlan, type Flow, type Packet } from '../packet.ts';
import { andThen, Deferred, park, Signal, WaitQueue, type Proc, type Process } from '../process.ts';
import { Pipe } from '../stream.ts';
import { NetError, type Connection, type Passage } from './connection.ts';
import type { ConnectionHandler } from './host.ts';

/** The base interval between TCP retransmissions. */
const RETRANSMIT_MS = 400;

/** Implements `Net.connect`. */
export function* connectTcp(
	net: Net,
	from: string,
	to: string,
	port: string,
	timeoutMs: number,
	passage: Passage
): Process<Connection> {
	net.discover(to);
	const host = net.hosts.get(to);
	if (!host) throw new NetError('unknown host');
	const connecting = handshake(net, from, to, port, timeoutMs, passage);
	if (host.distant || passage.isCheck || !port.startsWith('tcp/')) return yield* connecting;
	const leg = { kind: 'machine' as const, from, machine: to, key: port };
	return yield* travel(net.sim.trace, passage.departure ? { ...passage.departure, ...leg } : leg, connecting);
}

function* handshake(
	net: Net,
	from: string,
	to: string,
	port: string,
	timeoutMs: number,
	passage: Passage
): Process<Connection> {
	const done = new Deferred<Connection | NetError['kind']>();
	let opening: Proc | undefined;
	let isGivenUp = false;
	const there = net.link(from, to);
	sendReliably(net, there, () => {
		const back = net.link(to, from);
		const host = net.hosts.get(to)!;
		const flow = net.flow(from, to, port, passage, ++net.connections);
		const first = host.listeners.get(port);
		const bound = typeof first?.handler === 'object' ? first.handler.inside?.().boundTo : first?.boundTo;
		const isElsewhere = bound && (from !== to || passage.address || passage.inside) && bound !== flow.server.address;
		const entry = (isElsewhere ? undefined : first) ?? host.listenersBehind.get(port);
		const refuse = (): void => {
			if (rule || !filter({ flow, isReply: true, flags: 'R.' }, true))
				sendReliably(net, back, () => done.resolve(rule?.isProhibited ? 'unreachable' : 'refused'));
		};
		const rule = filter({ flow, isNew: true, flags: 'S' }, true);
		if (host.firewall.isUsed || flow.client.host.firewall.isUsed) noteFirstPacket(net.sim, flow, rule);
		// A rejected VXLAN packet causes a timeout, because the rejection doesn't reach the container.
		if (rule) return rule.target === 'REJECT' && !isVxlan(port) ? refuse() : undefined;
		const answer = { flow, isReply: true, flags: entry ? 'S.' : 'R.' };
		if (filter(answer, false)) return void filter(answer, true);
		if (!entry) {
			if (host.distant) return;
			if (!passage.isCheck && !first) host.onRefused?.(port, from);
			refuse();
			return;
		}
		const { scope, handler } = entry;
		const accept = (serve: ConnectionHandler): void => {
			filter(answer, true);
			filter({ flow, flags: '.' }, true);
			const asked = new Pipe();
			const answered = new Pipe();
			const near = createEnd(net, flow, false, there, to, answered, asked);
			const far = createEnd(net, flow, true, back, passage.seenAs ?? from, asked, answered);
			scope.spawn(serve(far), { name: `connection ${port}`, onExit: () => far.close() });
			sendReliably(net, back, () => done.resolve(near));
		};
		scope.whenThawed(() => {
			if (typeof handler === 'function') {
				accept(handler);
				return;
			}
			const open = andThen(
				() => handler.open(from, passage.isCheck === true),
				(outcome) => {
					if (outcome === 'refused') refuse();
					else if (outcome !== 'silent') accept(outcome);
				}
			);
			if (!isGivenUp) opening = scope.spawn(open, { name: `open ${port}` });
		});
	});
	let outcome: Connection | NetError['kind'] | undefined;
	try {
		outcome = yield* done.wait(timeoutMs);
	} finally {
		// Without an outcome, the client has timed out or was killed, so cancel the pending accept.
		isGivenUp = outcome === undefined;
		if (isGivenUp) opening?.kill('SIGTERM');
	}
	if (outcome === undefined) throw new NetError('timeout');
	if (typeof outcome === 'string') throw new NetError(outcome);
	return outcome;
}

/** Creates one end of a connection. `isReply` is true for the server's end. */
function createEnd(
	net: Net,
	flow: Flow,
	isReply: boolean,
	link: Link,
	remote: string,
	incoming: Pipe,
	outgoing: Pipe
): Connection {
	let closed = false;
	let isStuck = false;
	/** Sends data, or a FIN if `text` is undefined. */
	const send = (text?: string): void => {
		if (closed) throw new Signal('SIGPIPE');
		closed = text === undefined;
		const packet = { flow, isReply, flags: closed ? 'F.' : 'P.', bytes: text?.length ?? 0 };
		isStuck ||= net.fits?.(packet) === false;
		if (!isStuck)
			sendReliably(net, link, () => (text === undefined ? outgoing.writer.close() : outgoing.push(text)), packet);
	};
	return {
		local: link.from,
		remote,
		read: () => incoming.read(),
		poll: () => incoming.reader.poll(),
		write: (text) => writeWith(send, text),
		close() {
			if (!closed) send();
		}
	};
}

/** Delivers a TCP packet, retransmitting it with backoff while the link is down or a firewall blocks it. */
function sendReliably(net: Net, link: Link, deliver: () => void, packet?: Packet, attempt = 0): void {
	if (net.carries(link) && !(packet && isStopped(packet))) {
		net.sim.at(net.arrival(link), () => {
			if (net.carries(link)) deliver();
			else sendReliably(net, link, deliver, packet, attempt + 1);
		});
	} else if (attempt < 64) {
		net.sim.after(RETRANSMIT_MS * Math.min(8, attempt + 1), () =>
			sendReliably(net, net.link(link.from, link.to), deliver, packet, attempt + 1)
		);
	}
}

function* writeWith(send: (text: string) => void, text: string): Process<void> {
	send(text);
	// Large writes take 1 ms per 64 KiB, so that a process can't flood a connection without time passing.
	if (text.length > 4096) yield* park(new WaitQueue(), Math.ceil(text.length / 65536));
}

/** Returns true if a firewall blocks the packet or its acknowledgement. */
function isStopped(sent: Packet): boolean {
	return (filter(sent, true) ?? filter({ flow: sent.flow, isReply: !sent.isReply }, false)) !== undefined;
}
