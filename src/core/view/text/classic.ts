import type { ClassicManagerMark, ClassicNode, ClassicRequestLine } from '../classic/architecture.ts';
import type { DiscoveryEntry, DiscoveryHost, DiscoveryKind, DiscoveryBackend } from '../classic/discovery.ts';
import type { DecisionModel } from '../classic/schedule.ts';

interface Table {
	caption: string;
	head: string[];
}

/** Texts for the classic Swarm diagrams. Swarm's own names for states and roles aren't translated. */
export interface ClassicTexts {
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
	/** Summarises the diagram. `known` is the number of nodes that a manager has discovered. */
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
		containers: string;
		/** Shown instead of a rank if the node doesn't have enough resources. */
		noRoom: string;
		/** Says how much of a node's memory is reserved. */
		reserved(amount: string): string;
		last: string;
		none: string;
		softGivenUp: string;
		moves: string;
		/** The empty state. `text` follows `command`, if there is one. */
		empty: { title: string; command: string; text: string };
		ready(strategy: string, filters: readonly string[]): string;
		caption(decision: DecisionModel): string;
		rowLabel(decision: DecisionModel, row: DecisionModel['rows'][number]): string;
		listed: Table;
	};
	discovery: {
		place: Readonly<Record<DiscoveryKind, string>>;
		/** Names a backend, with the machine that it runs on. */
		title(place: DiscoveryBackend): string;
		/** The headings of the hosts, the backends and the managers. Each has alternatives, longest first. */
		columns: string[][];
		host: Readonly<Record<DiscoveryHost['state'], string>>;
		hosts: Table;
		entry: Table;
		readers: Table;
		writers: Table;
		left(entry: DiscoveryEntry): string;
		lock: string;
		shortLock: string;
		how(reader: DiscoveryBackend['readers'][number]): string;
		/** Names the manager on a machine, as the subject of `how`. */
		reader(machine: string): string;
		nobodyReads: string;
		noEntries: string;
		registeredBy(machine: string): string;
		refused(attempt: NonNullable<DiscoveryBackend['refused']>): string;
		/** Summarises the diagram. `read` is the number of backends that a manager reads from. */
		sentence(places: number, entries: number, agents: number, readers: number, read: number): string;
		summary(place: DiscoveryBackend): string;
		/** The empty state. `text` follows `command`, if there is one. */
		empty: { title: string; command: string; text: string };
	};
}

export const passedAll = ({ rows, filters }: DecisionModel): number =>
	rows.filter(({ passed }) => passed === filters.length).length;
/** Counts the ranked nodes, and those that are as good as the best. `best` is 0 for the random strategy. */
export function rankedIn({ rows, strategy }: DecisionModel): { ranked: number; best: number } {
	const ranked = rows.filter(({ rank }) => rank > 0);
	const top = ranked.find(({ rank }) => rank === 1);
	// Swarm's first strategy, binpacking, didn't count containers.
	const isAsGood = ({ weight, containers }: DecisionModel['rows'][number]): boolean =>
		weight === top?.weight && (strategy === 'binpacking' || containers === top?.containers);
	return { ranked: ranked.length, best: strategy === 'random' ? 0 : ranked.filter(isAsGood).length };
}

/** Returns true if the manager still lists the node as healthy although its engine isn't running. */
export const isUnnoticed = ({ state, condition }: ClassicNode): boolean => state === 'Healthy' && condition !== 'up';

/** Returns a manager's role label. Swarm rc1 had no replication, so its role is simply 'manager'. */
export const roleOf = ({ dialect, role }: ClassicManagerMark): string => (dialect === 'rc1' ? 'manager' : role);
