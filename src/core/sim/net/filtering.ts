import type { Rule } from './firewall.ts';
import type { Net } from './net.ts';
import { filterPacket } from './packet.ts';
import type { RouteOptions } from './connection.ts';

/** Implements `Net.obstacle`. */
export function filterNewConnection(
	net: Net,
	from: string,
	to: string,
	key: string,
	route?: RouteOptions
): Rule | undefined {
	if (!inspectsPackets(net, from, to)) return undefined;
	const flow = net.flow(from, to, key, route);
	return filterPacket({ flow, isNew: true }, false) ?? filterPacket({ flow, isReply: true }, false);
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
	let isEstablished = isReply || host.firewall.isConnected?.(from, port);
	if (!isEstablished && protocol === 'gossip') {
		// Gossip peers first connect over TCP. Both then send UDP from port 7946, so connection tracking admits a peer's
		// packets if the opposite direction is open.
		const tcpRule = net.blockingRule(to, from, 'tcp/7946') && net.blockingRule(from, to, 'tcp/7946');
		if (tcpRule) return tcpRule;
		isEstablished = !net.blockingRule(to, from, protocol);
	}
	const rule = filterPacket({ flow, isReply, isNew: !isEstablished, flags: 'P.' }, net.canReach(from, to));
	return isAnswer && rule?.fault ? undefined : rule;
}

function inspectsPackets(net: Net, from: string, to: string): boolean {
	return Boolean(net.hosts.get(from)?.inspectsPackets || net.hosts.get(to)?.inspectsPackets);
}
