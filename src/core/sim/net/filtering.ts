import type { Rule } from '../firewall.ts';
import type { Net } from '../net.ts';
import { filter } from '../packet.ts';
import type { Passage } from './connection.ts';

/** Implements `Net.obstacle`. */
export function filterNewConnection(
	net: Net,
	from: string,
	to: string,
	key: string,
	passage?: Passage
): Rule | undefined {
	if (!inspectsPackets(net, from, to)) return undefined;
	const flow = net.flow(from, to, key, passage);
	return filter({ flow, isNew: true }, false) ?? filter({ flow, isReply: true }, false);
}

/** Passes a swarm message through both machines' firewalls. Returns the rule that blocks it, if any. */
export function filterMessage(
	net: Net,
	from: string,
	to: string,
	protocol: string,
	isAnswer = false
): Rule | undefined {
	if (from === to || !inspectsPackets(net, from, to)) return undefined;
	// Requests to an agent count as reply traffic, because managers reuse the connection that the agent opened.
	const isReply = protocol.startsWith('agent') !== isAnswer;
	const flow = isReply ? net.flow(to, from, protocol) : net.flow(from, to, protocol);
	const { host, port } = flow.server;
	let isKnown = isReply || host.firewall.isConnected?.(from, port);
	if (!isKnown && protocol === 'gossip') {
		// Gossip peers first connect over TCP. Both then send UDP from port 7946, so connection tracking admits a peer's
		// packets if the opposite direction is open.
		const apart = net.obstacle(to, from, 'tcp/7946') && net.obstacle(from, to, 'tcp/7946');
		if (apart) return apart;
		isKnown = !net.obstacle(to, from, protocol);
	}
	const rule = filter({ flow, isReply, isNew: !isKnown, flags: 'P.' }, net.canReach(from, to));
	return isAnswer && rule?.fault ? undefined : rule;
}

function inspectsPackets(net: Net, from: string, to: string): boolean {
	return Boolean(net.hosts.get(from)?.isWatching || net.hosts.get(to)?.isWatching);
}
