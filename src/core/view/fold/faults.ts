import type { PortAccess } from '../../trace-events.ts';
import type { SeenEvent } from '../cluster.ts';
import { machinesOf } from '../explain/fault-words.ts';

/** The connection between two machines, while something is wrong with it. */
export interface LinkTrouble {
	a: string;
	b: string;
	delayMs: number;
	/** 0..1 */
	loss: number;
	isCut: boolean;
}

/** What faults have done to the network, to disks and to clocks. A split network and machines that are down are told elsewhere. */
export interface FaultsView {
	links: LinkTrouble[];
	/** Share of lost messages: of managers among themselves, and of all requests between nodes. */
	loss: { raft: number; call: number };
	ports: { machine: string; port: string }[];
	/** By machine: what ufw and iptables have made of its firewall. */
	firewalls?: Record<string, { isOn: boolean; closed: string[]; exposed: string[] }>;
	/** By machine: which ports its firewall lets in, for the diagrams. */
	access?: Record<string, PortAccess[]>;
	registry: 'up' | 'slow' | 'down';
	/** How many times longer downloads take, if somebody has chosen that. */
	slowness?: number | undefined;
	fullDisks: string[];
	/** By how much each wrong clock is ahead; negative: behind. */
	clocks: { machine: string; aheadMs: number }[];
}

export function noFaults(): FaultsView {
	return { links: [], loss: { raft: 0, call: 0 }, ports: [], registry: 'up', fullDisks: [], clocks: [] };
}

/** @returns the same object if nothing has changed */
export function foldFault(faults: FaultsView, event: SeenEvent): FaultsView {
	switch (event.type) {
		case 'net.heal':
			return event.only ? faults : { ...faults, links: [], loss: { raft: 0, call: 0 }, ports: [] };
		case 'net.firewall': {
			const { where, isOn, closed, exposed, blocked } = event;
			const ports = faults.ports.filter(({ machine, port }) => machine !== where || blocked.includes(Number(port)));
			return { ...faults, ports, firewalls: { ...faults.firewalls, [where]: { isOn, closed, exposed } } };
		}
		case 'net.registry':
			return { ...faults, registry: event.state, slowness: event.slowness };
		case 'machine.disk': {
			const others = faults.fullDisks.filter((name) => name !== event.where);
			return { ...faults, fullDisks: event.isFull ? [...others, event.where] : others };
		}
		case 'machine.clock': {
			const { where, aheadMs } = event;
			const others = faults.clocks.filter(({ machine }) => machine !== where);
			return { ...faults, clocks: aheadMs === 0 ? others : [...others, { machine: where, aheadMs }] };
		}
		case 'fault': {
			const text = event.leader === undefined ? event.text : event.text.replace(/\bleader\b/g, event.leader);
			return foldWords(faults, text.trim().split(/\s+/));
		}
		default:
			return faults;
	}
}

/** What has no event of its own, or one that only tells a part. */
function foldWords(faults: FaultsView, [verb, what = '', value = '']: readonly string[]): FaultsView {
	switch (verb) {
		case 'drop': {
			const loss = Number.parseFloat(value) / 100;
			return what === 'raft' || what === 'call'
				? { ...faults, loss: { ...faults.loss, [what]: loss } }
				: withLink(faults, what, { loss });
		}
		case 'delay':
			return withLink(faults, what, { delayMs: Number.parseInt(value) * (value.endsWith('ms') ? 1 : 1000) });
		case 'cut':
			return withLink(faults, what, { isCut: true });
		case 'heal':
			return what.includes('-') ? withLink(faults, what, { delayMs: 0, loss: 0, isCut: false }) : faults;
		case 'block':
		case 'unblock': {
			const others = faults.ports.filter(({ machine, port }) => machine !== what || port !== value);
			return { ...faults, ports: verb === 'block' ? [...others, { machine: what, port: value }] : others };
		}
		default:
			return faults;
	}
}

function withLink(faults: FaultsView, pair: string, change: Partial<LinkTrouble>): FaultsView {
	const [a, b] = machinesOf(pair).sort();
	const before = faults.links.find((link) => link.a === a && link.b === b);
	const link = { a, b, delayMs: 0, loss: 0, isCut: false, ...before, ...change };
	const others = faults.links.filter((other) => other !== before);
	const isWhole = link.delayMs === 0 && link.loss === 0 && !link.isCut;
	return { ...faults, links: isWhole ? others : [...others, link] };
}
