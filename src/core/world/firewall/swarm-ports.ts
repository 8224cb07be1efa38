import { STRANGER } from '../../sim/access.ts';
import type { Host, Net } from '../../sim/net.ts';
import type { FirewallMachine } from './late.ts';
import { cardsOf } from '../../sim/packet.ts';

/** A worker that has sent a manager nothing for so long has no session with it. */
const SESSION_MS = 20_000;
const swarmPorts = (net: Net): string[] => ['2377/tcp', '7946/tcp', '7946/udp', `${net.tunnelPort}/udp`];

const isManager = (host: Host): boolean => host.listenersBehind.has('tcp/2377');
/** Stands for one run of a machine's daemon in a swarm. */
const membership = (host: Host): object | undefined => host.listenersBehind.get('tcp/7946');

/**
 * Notes the swarm's connections to a machine before its rules change. A firewall that accepts established connections leaves
 * them alone, so a closed port 2377 only shows when Docker restarts at either end.
 */
export function trackConnections({ host, net, sim }: FirewallMachine): void {
	const { firewall, name } = host;
	const own = membership(host);
	const standing = new Map<string, () => boolean>();
	for (const peer of net.all()) {
		const theirs = membership(peer);
		if (!own || !theirs) continue;
		for (const port of [2377, 7946]) {
			const stands = (): boolean =>
				membership(host) === own &&
				membership(peer) === theirs &&
				(port === 7946 || isManager(peer) || sim.now - net.lastSent(peer.name, name) < SESSION_MS);
			if (stands() && (firewall.isConnected?.(peer.name, port) || !net.obstacle(peer.name, name, `tcp/${port}`)))
				standing.set(`${peer.name} ${port}`, stands);
		}
	}
	firewall.isConnected = (peer, port) => standing.get(`${peer} ${port}`)?.() ?? false;
}

/** Which of the swarm's ports a machine's own rules close to at least one of its neighbours: '4789/udp'. */
export function closedPorts({ host, net }: FirewallMachine): string[] {
	const network = host.address.replace(/\d+$/, '');
	const peers = net.all().filter((peer) => peer !== host && !peer.isOutside && peer.address.startsWith(network));
	return swarmPorts(net).filter((port) =>
		peers.some(({ address }) => stops(host, cardsOf(host).at(-1)!, address, port))
	);
}

/** Those that they leave open to any address, on its first card. */
export const exposedPorts = ({ host, net }: FirewallMachine): string[] =>
	swarmPorts(net).filter((port) => !stops(host, cardsOf(host)[0]!, STRANGER, port));

/** Whether a stranger can't reach a port that nobody has thought of. */
export const closesTheRest = ({ host }: FirewallMachine): boolean =>
	stops(host, cardsOf(host)[0]!, STRANGER, '61999/tcp');

function stops({ firewall }: Host, [card, destination]: [string, string], source: string, port: string): boolean {
	const dport = Number.parseInt(port);
	const rule = firewall.judge('INPUT', {
		protocol: port.slice(-3),
		source,
		destination,
		sport: port === '7946/udp' ? dport : 49152,
		dport,
		in: card,
		out: '',
		ctstate: 'NEW',
		ctdir: 'ORIGINAL',
		ctorigdst: destination,
		ctorigdstport: dport
	});
	return rule !== undefined && !rule.fault;
}
