import type { Attached, NetworkMark, NetworksViewModel } from '../../../../core/view/networks.ts';

/** An overlay or a bridge network. Only an overlay has `isListed`. */
export type Network = Pick<NetworkMark, 'name' | 'attached'> & Partial<Pick<NetworkMark, 'isListed' | 'isIngress'>>;

/** A task or a standalone container, with all of its connections. */
export interface Member extends Omit<Attached, 'address' | 'card'> {
	/** `network` is an index into the drawn networks. */
	connections: { network: number; address: string; card: string | undefined }[];
}

/** What is drawn for one node. */
export interface NodeWiring {
	members: Member[];
	/** The number of members that are left out. */
	more: number;
	/** One vertical line for each network that is used here, from the network's wire down to its `last` member. */
	drops: { network: number; last: number; isLive: boolean }[];
}

/** Maximum number of containers shown on each node. */
const MAX_MEMBERS = 6;

export function wiringOf(networks: readonly Network[], node: string): NodeWiring {
	const all = new Map<string, Member>();
	for (const [network, { attached }] of networks.entries()) {
		for (const { address, card, ...one } of attached[node] ?? []) {
			if (!all.has(one.id)) all.set(one.id, { ...one, connections: [] });
			all.get(one.id)!.connections.push({ network, address, card });
		}
	}
	const members = [...all.values()].slice(0, MAX_MEMBERS);
	const drops = networks.flatMap(({ attached }, network) => {
		const here = attached[node] ?? [];
		const last = members.findLastIndex(({ connections }) => connections.some((one) => one.network === network));
		return here.length > 0 ? [{ network, last, isLive: here.some(({ isRunning }) => isRunning) }] : [];
	});
	return { members, more: all.size - members.length, drops };
}

/** Says if a node has an overlay network. Where the view doesn't know, a running container is the only evidence. */
export function presenceOf({ isListed, attached }: Network, node: string): 'present' | 'absent' | 'unknown' {
	if (isListed?.[node] === false) return 'absent';
	return isListed?.[node] || attached[node]?.some(({ isRunning }) => isRunning) ? 'present' : 'unknown';
}

/**
 * Returns the index of the side of the network partition that a machine is on, or 0 if there's no partition. Each side
 * is drawn as a separate line.
 */
export function lineOf({ sides }: Pick<NetworksViewModel, 'sides'>, machine: string): number {
	return Math.max(
		0,
		sides.findIndex((names) => names.includes(machine))
	);
}

/** Sizes in px, which the wires, the drops and the addresses share so that they meet. */
export const WIRING = { wire: 18, address: 16, drop: 9, inset: 12 } as const;

/** Returns the x coordinate of a node's drop. The first network's is nearest to the boxes, like its addresses' order. */
export const dropX = (index: number, count: number): number => WIRING.inset + (count - 1 - index) * WIRING.drop;
