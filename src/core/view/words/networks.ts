import type { Attached, NetworkMark, NetworkService } from '../networks.ts';

/** Sides are called A, B and so on, as in the Raft diagram. */
export function letterOf(side: number): string {
	return String.fromCharCode(65 + side);
}

interface Table {
	caption: string;
	head: string[];
}

/** What the Networks diagram and its text version say. */
export interface NetworksWords {
	name: string;
	comma: string;
	/** The text follows the command that makes the first one. */
	noSwarm: { title: string; text: string };
	/** Beside networks that nobody has made by hand. The text follows a command. */
	more: string;
	forPorts: string;
	encrypted: string;
	attachable: string;
	internal: string;
	empty: string;
	vip: string;
	noVip: string;
	dns: string;
	noDns: string;
	/** Behind the names of a service without running tasks. */
	unknown: string;
	container: string;
	notRunning: string;
	connected(n: number): string;
	moreTasks(n: number): string;
	moreNodes(n: number): string;
	/** @param sides names of the machines on each side */
	split(sides: readonly (readonly string[])[]): string;
	side(letter: string): string;
	/** @param seenBy the manager that believes it; '' for what is so */
	total(networks: number, seenBy: string): string;
	/** @param nodes names of the nodes with running containers on it */
	network(network: NetworkMark, containers: number, nodes: readonly string[]): string;
	service(service: NetworkService, isIngress: boolean): string;
	label(attached: Attached, network: string, state: string): string;
	networks: Table;
	services: Table;
	addresses: Table;
}

/** A sentence names so many nodes at most. */
export const MOST_NODES = 4;
