import type { ClassicManagerMark, ClassicNode, ClassicRequestLine } from '../classic-diagram.ts';
import type { DiscoveryEntry, DiscoveryKind, DiscoveryPlace } from '../classic-discovery.ts';
import type { DecisionModel } from '../classic-schedule.ts';

interface Table {
	caption: string;
	head: string[];
}

/** What the diagrams of the standalone Swarm say; states and roles are Swarm's own words and stand in no language. */
export interface ClassicWords {
	name: { classic: string; schedule: string; discovery: string };
	stopped: string;
	yes: string;
	no: string;
	comma: string;
	colon: string;
	columns: { client: string; swarm: string; nodes: string };
	noManager: { title: string; text: string };
	unnamed: string;
	more(n: number): string;
	managers: Table;
	nodes: Table;
	requests: Table;
	underWay: string;
	/** @param known so many of the nodes are known to a manager */
	sentence(managers: number, nodes: number, known: number, flights: number): string;
	managerLabel(manager: ClassicManagerMark): string;
	role(manager: ClassicManagerMark): string;
	nodeLabel(node: ClassicNode): string;
	nodeState(node: ClassicNode): string;
	request(line: ClassicRequestLine): string;
	schedule: {
		request: string;
		asksNothing: string;
		node: string;
		rank: string;
		passed: string;
		stopped: string;
		weight: string;
		/** In the place of a score. */
		noRoom: string;
		last: string;
		none: string;
		softGivenUp: string;
		moves: string;
		/** The text may stand behind the command `docker run`. */
		empty: { title: string; command: string; text: string };
		ready(strategy: string, filters: readonly string[]): string;
		caption(decision: DecisionModel): string;
		rowLabel(decision: DecisionModel, row: DecisionModel['rows'][number]): string;
		listed: Table;
	};
	discovery: {
		place: Readonly<Record<DiscoveryKind, string>>;
		where(place: DiscoveryPlace): string;
		entry: Table;
		readers: Table;
		writers: Table;
		left(entry: DiscoveryEntry): string;
		lock: string;
		how(reader: DiscoveryPlace['readers'][number]): string;
		nobodyReads: string;
		noEntries: string;
		/** @param read so many of the places have a reader */
		sentence(places: number, entries: number, agents: number, readers: number, read: number): string;
		summary(place: DiscoveryPlace): string;
		/** The text may stand behind the command `swarm create`. */
		empty: { title: string; command: string; text: string };
	};
}

export const passedAll = ({ rows, filters }: DecisionModel): number =>
	rows.filter(({ passed }) => passed === filters.length).length;
/** Nodes that the strategy could rank, and how many of them share the best score. Random choice has no scores. */
export function rankedIn({ rows, strategy }: DecisionModel): { ranked: number; best: number } {
	const ranked = rows.filter(({ rank }) => rank > 0);
	const top = ranked.find(({ rank }) => rank === 1)?.weight;
	return {
		ranked: ranked.length,
		best: strategy === 'random' ? 0 : ranked.filter(({ weight }) => weight === top).length
	};
}

/** Its manager still calls it healthy, but its engine doesn't run. */
export const isUnnoticed = ({ state, condition }: ClassicNode): boolean => state === 'Healthy' && condition !== 'up';

/** Before managers could have replicas, there was no primary one. */
export const roleOf = ({ dialect, role }: ClassicManagerMark): string => (dialect === 'rc1' ? 'manager' : role);

/** With a minus sign as it looks in a picture. */
export const number = (n: number): string => String(n).replace('-', '−');
