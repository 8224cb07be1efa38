import type { Attached, Lookup, NetworkMark, NetworkService } from '../networks.ts';

/** Returns the letter for a side of a partition: A, B and so on, as in the Raft diagram. */
export function letterOf(side: number): string {
	return String.fromCharCode(65 + side);
}

interface Table {
	caption: string;
	head: string[];
}

/** Texts for the Networks diagram and its text alternative. */
export interface NetworksTexts {
	name: string;
	comma: string;
	/** Shown if there's no swarm. `text` follows the command that creates one. */
	noSwarm: { title: string; text: string };
	/** Hint shown until the user creates a network. It follows the command for doing so. */
	more: string;
	forPorts: string;
	encrypted: string;
	attachable: string;
	internal: string;
	empty: string;
	/** Shown instead of `missingOn` until the learner has listed the networks on a worker. */
	unchecked: string;
	/** Names the nodes that don't have a network. */
	missingOn(network: string, nodes: readonly string[]): string;
	/** Says of a bridge network that it doesn't connect the nodes. */
	separate: string;
	vip: string;
	noVip: string;
	dns: string;
	noDns: string;
	/** Shown after the DNS names of a service that has no running tasks. */
	unknown: string;
	container: string;
	notRunning: string;
	connected(n: number): string;
	moreTasks(n: number): string;
	moreNodes(n: number): string;
	/** Describes a partition, given the names of the machines on each side. */
	split(sides: readonly (readonly string[])[]): string;
	side(letter: string): string;
	/** Says what a lookup has found. */
	lookup(lookup: Lookup): string;
	/** The heading above the drawing of a DNS lookup. */
	found: string;
	/** States the number of networks. `seenBy` is the manager whose point of view is shown, or ''. */
	total(networks: number, seenBy: string): string;
	/** Describes a network. `nodes` lists the nodes that run containers attached to it. */
	network(network: NetworkMark, containers: number, nodes: readonly string[]): string;
	service(service: NetworkService, isIngress: boolean): string;
	label(
		attached: Pick<Attached, 'name' | 'node'>,
		connections: readonly { network: string; address: string }[],
		state: string
	): string;
	networks: Table;
	services: Table;
	addresses: Table;
	bridges: Table;
}

/** Maximum number of nodes that a sentence lists by name. */
export const MAX_NODES = 4;
