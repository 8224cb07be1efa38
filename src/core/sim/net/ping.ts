import type { Net } from '../net.ts';
import { filter } from '../packet.ts';
import { Deferred, type Process } from '../process.ts';
import type { Passage } from './connection.ts';

/** Implements `Net.ping`. */
export function* sendPing(
	net: Net,
	from: string,
	to: string,
	timeoutMs: number,
	key: string,
	passage?: Passage
): Process<number | 'nobody' | undefined> {
	net.discover(to);
	const start = net.sim.now;
	const exact = net.latency(net.link(from, to)) + net.latency(net.link(to, from));
	const isDistant = net.hosts.get(to)?.distant !== undefined;
	const done = new Deferred<true>();
	const flow = net.flow(from, to, key, passage);
	const isSent = net.canReach(from, to);
	const bytes = passage?.bytes ?? 56;
	if (!filter({ flow, bytes, isNew: true }, isSent) && !filter({ flow, bytes, isReply: true }, isSent))
		net.quietly(from, to, () => net.quietly(to, from, () => done.resolve(true)));
	const answered = yield* done.wait(timeoutMs);
	if (!answered) return undefined;
	return isDistant ? exact : Math.max(net.sim.now - start > 50 ? net.sim.now - start : 0, exact);
}
