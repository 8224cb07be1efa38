import type { ClassicDecision, ClassicView } from './classic.ts';

/** View model of classic Swarm's scheduler diagram: one decision in detail, and a list of recent decisions. */
export interface ScheduleViewModel {
	/** Strategy and filters of the primary manager, or undefined if no manager is running. */
	manager: { address: string; strategy: string; filters: string[] } | undefined;
	decision: DecisionModel | undefined;
	/** Recent decisions, newest first. */
	last: { seq: number; number: number; container: string; node: string }[];
}

/** One scheduling decision as a table, with a row per node and a column per filter. */
export interface DecisionModel {
	seq: number;
	/** Sequence number of the decision, starting at 1. */
	number: number;
	container: string;
	image: string;
	asks: string[];
	strategy: string;
	filters: string[];
	rows: DecisionRow[];
	/** True if the scheduler had to retry without soft constraints and affinities. */
	isSecondPass: boolean;
	/** True if the container is being rescheduled, rather than created by a client. */
	isMove: boolean;
	chosen: string;
	error: string;
}

export interface DecisionRow {
	node: string;
	/** The node's labels that the constraints read, such as 'storage=ssd'. */
	labels: string[];
	/** The node's containers before this decision. Like the scheduler, this includes stopped ones. */
	containers: number;
	/** The memory that was reserved before, and what the container wants, in MiB. Undefined if nobody reserves any. */
	memory: { reserved: number; wanted: number; total: number } | undefined;
	/** Number of filters that the node passed. */
	passed: number;
	/** The node's position in the ranking, starting at 1, or 0 if it wasn't ranked. */
	rank: number;
	/** The weight that the strategy gave the node, or undefined if it wasn't ranked. */
	weight: number | undefined;
	isChosen: boolean;
}

const LISTED = 12;
const MIB = 2 ** 20;

/** @param shown sequence number of the decision to show in detail; defaults to the latest */
export function scheduleViewModel(
	{ decisions, decisionCount, managers }: ClassicView,
	shown?: number
): ScheduleViewModel {
	const first = decisionCount - decisions.length;
	const found = decisions.findIndex(({ seq }) => seq === shown);
	const at = found < 0 ? decisions.length - 1 : found;
	const decision = decisions[at];
	const running = [...managers.values()].filter((manager) => manager.running);
	const leading = running.find(({ role }) => role === 'primary') ?? running[0];
	return {
		manager: leading && { address: leading.address, strategy: leading.strategy, filters: leading.filters },
		decision: decision && decisionModel(decision, first + at + 1),
		last: decisions
			.map(({ seq, container, image, node }, i) => ({
				seq,
				number: first + i + 1,
				container: container || image,
				node
			}))
			.reverse()
			.slice(0, LISTED)
	};
}

function decisionModel(decision: ClassicDecision, number: number): DecisionModel {
	const pass = decision.passes.at(-1) ?? { soft: true, filters: [], ranking: [], error: '' };
	const keys = decision.asks.flatMap((ask) => /^constraint:([^=!]+)/.exec(ask)?.[1] ?? []);
	const wanted = (decision.memory?.value ?? 0) / MIB;
	const hasMemory = wanted > 0 || decision.known?.value.some(({ usedMemory }) => usedMemory > 0);
	const rows = decision.nodes.map((node, i): DecisionRow => {
		const known = decision.known?.value[i];
		const place = pass.ranking.findIndex((ranked) => ranked.node === node);
		const stoppedAt = pass.filters.findIndex(({ left }) => !left.includes(node));
		return {
			node,
			labels: Object.entries(known?.labels ?? {}).flatMap(([key, value]) =>
				keys.includes(key) ? `${key}=${value}` : []
			),
			containers: known?.containers ?? 0,
			memory:
				known && hasMemory ? { reserved: known.usedMemory / MIB, wanted, total: known.totalMemory / MIB } : undefined,
			passed: stoppedAt < 0 ? pass.filters.length : stoppedAt,
			rank: place + 1,
			weight: pass.ranking[place]?.weight,
			isChosen: decision.node === node
		};
	});
	const { container, image, asks, strategy, node: chosen, seq, n } = decision;
	return {
		seq,
		number,
		container,
		image,
		asks,
		strategy,
		filters: pass.filters.map(({ name }) => name),
		rows: rows.sort((a, b) => (a.node < b.node ? -1 : 1)),
		isSecondPass: decision.passes.length > 1,
		isMove: n === 0,
		chosen,
		error: chosen === '' ? pass.error : ''
	};
}
