import { Graph, layout, type EdgeLabel, type GraphLabel, type NodeLabel } from '@dagrejs/dagre';
import { group, least, sort } from 'd3';
import type { AppBox, AppViewModel } from '../../../../core/view/app/app.ts';
import type { Card } from './cards.ts';

interface RankPosition {
	column: number;
	y: number;
}

export interface Ranks {
	/** The centre of each box, indexed by `AppBox.key`. */
	boxes: Map<string, RankPosition>;
	/** Returns the points at which a link crosses the columns between its source and its target. */
	passes(from: string, to: string): RankPosition[];
}

type Pair = [from: string, to: string];
/** With at most this many boxes, layout is fast enough to try several dagre alignments and pick the most compact. */
const SMALL_BOX_COUNT = 8;
/** Cache of dagre's results. Most changes, such as a resize, produce the same input graph. */
const cache = new Map<string, Ranks>();
const MAX_CACHE_SIZE = 40;

/**
 * Assigns a column and a vertical position to each box, using dagre. The graph is rebuilt in sorted order each time, so
 * the result doesn't depend on earlier layouts.
 */
export function ranksOf(view: AppViewModel, cards: ReadonlyMap<string, Card>, perRow: number): Ranks {
	const linked = view.links.flatMap(({ from, to }): Pair[] => (to === '' ? [] : [[from, to]]));
	const pairs = sort([...linked, ...invisibleEdges(view.boxes, linked, perRow)], String);
	const input = JSON.stringify([pairs, view.boxes.map(({ key, stack }) => [key, stack, cards.get(key)!.height])]);
	if (cache.size > MAX_CACHE_SIZE) cache.clear();
	if (!cache.has(input)) cache.set(input, runDagre(view, cards, pairs));
	return cache.get(input)!;
}

function runDagre(view: AppViewModel, cards: ReadonlyMap<string, Card>, pairs: readonly Pair[]): Ranks {
	const alignments = view.boxes.length > SMALL_BOX_COUNT ? [{}] : ([{}, { align: 'UL' }, { align: 'DR' }] as const);
	const graphs = alignments.map((alignment) => {
		const graph = new Graph<GraphLabel, NodeLabel, EdgeLabel>({ compound: true });
		graph.setGraph({ rankdir: 'LR', nodesep: 8, edgesep: 13, ranksep: 20, ...alignment });
		for (const { key, stack } of view.boxes) {
			graph.setNode(key, { width: 100, height: cards.get(key)!.height });
			if (stack !== '') graph.setNode(`stack ${stack}`, { width: 0, height: 0 }).setParent(key, `stack ${stack}`);
		}
		for (const [from, to] of pairs) graph.setEdge(from, to, {});
		layout(graph, { useDynamic: false });
		return graph;
	});
	const graph = least(graphs, (one) => one.graph().height! + (one.graph().align ? 12 : 0))!;
	const columns = sort(new Set(view.boxes.map(({ key }) => graph.node(key).x!)));
	// Flip the y axis, because dagre tends to put the first node at the bottom.
	const stopAt = ({ x = 0, y = 0 }: Pick<NodeLabel, 'x' | 'y'>): RankPosition => ({
		column: columns.indexOf(x),
		y: -y
	});
	return {
		boxes: new Map(view.boxes.map(({ key }) => [key, stopAt(graph.node(key))])),
		passes: (from, to) =>
			(graph.edge(from, to).points ?? [])
				.slice(1, -1)
				.map(stopAt)
				.filter(({ column }) => column >= 0)
	};
}

/**
 * Returns invisible edges that stop dagre from putting all unlinked boxes in one column.
 * An unlinked box is placed after a likely caller, so it rarely has to move when its first request arrives. Boxes
 * without a likely caller are chained into rows.
 */
function invisibleEdges(boxes: readonly AppBox[], linked: readonly Pair[], perRow: number): Pair[] {
	const pairs: Pair[] = [];
	const hasLink = new Set(linked.flat());
	const senders = new Set(linked.map(([from]) => from));
	const inside = boxes.filter(({ kind }) => kind !== 'outside');
	for (const members of group(inside, ({ stack }) => stack).values()) {
		let row: string[] = [];
		for (const { key, networks } of members.filter((box) => !hasLink.has(box.key))) {
			const user = members.findLast(
				(box) => hasLink.has(box.key) && !senders.has(box.key) && box.networks.some((name) => networks.includes(name))
			);
			const before = user?.key ?? row.at(-1);
			if (before) pairs.push([before, key]);
			if (user) senders.add(user.key);
			else row = row.length + 1 < perRow ? [...row, key] : [];
		}
	}
	// Reserve the first column for the simulated visitors, by linking their box to every box that has no incoming edge.
	const outside = boxes.find(({ kind }) => kind === 'outside');
	const firsts = inside.filter(({ key }) => ![...linked, ...pairs].some(([, to]) => to === key));
	return outside ? [...pairs, ...firsts.map(({ key }): Pair => [outside.key, key])] : pairs;
}
