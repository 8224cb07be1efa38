import type { Net } from './net.ts';
import { filterPacket } from './packet.ts';
import { Deferred, type Process } from '../process.ts';
import type { RouteOptions } from './connection.ts';

/** Implements `Net.ping`. */
export function* sendPing(
	net: Net,
	from: string,
	to: string,
	timeoutMs: number,
	key: string,
	route?: RouteOptions
): Process<number | 'nobody' | undefined> {
	net.ensureInternetHost(to);
	const start = net.sim.now;
	const exact = net.latency(net.link(from, to)) + net.latency(net.link(to, from));
	const isDistant = net.hosts.get(to)?.distant !== undefined;
	const done = new Deferred<true>();
	const flow = net.flow(from, to, key, route);
	const isSent = net.canReach(from, to);
	const bytes = route?.bytes ?? 56;
	if (!filterPacket({ flow, bytes, isNew: true }, isSent) && !filterPacket({ flow, bytes, isReply: true }, isSent))
		net.sendUntraced(from, to, () => net.sendUntraced(to, from, () => done.resolve(true)));
	const answered = yield* done.wait(timeoutMs);
	if (!answered) return undefined;
	return isDistant ? exact : Math.max(net.sim.now - start > 50 ? net.sim.now - start : 0, exact);
}
