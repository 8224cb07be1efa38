import { cumsum, curveBumpX, group, line, max, min, range, scalePoint, sort, sum } from 'd3';
import { OUTSIDE, type AppLink, type AppViewModel } from '../../../../core/view/app/app.ts';
import type { Point } from '../motion.ts';
import type { Card } from './cards.ts';
import { MARGIN, stackOutlines, STACK, type PlacedBox, type AppLayout, type LinkPath } from './app-layout.ts';
import { ranksOf } from './ranks.ts';

/**
 * Gaps between columns, in px. They don't depend on the link labels, so the layout stays the same when an error label
 * appears.
 */
const GAP = { entrance: 24, least: 44, tight: 70, ample: 120, most: 190 };
/** Minimum length, in px, of the straight end of a link, where the arrow or cross is drawn. */
const TIP = 12;
const STUB = 44;
const curve = line<Point>(
	({ x }) => x,
	({ y }) => y
).curve(curveBumpX);

/** Lays out the boxes in columns from left to right, and spreads them over `width` if they fit. */
export function layOutColumns(
	view: AppViewModel,
	cards: ReadonlyMap<string, Card>,
	width: number
): AppLayout & { gap: number } {
	const ranks = ranksOf(view, cards, Math.max(2, Math.floor(width / 270)));
	const stop = (key: string) => ranks.boxes.get(key)!;
	const byColumn = group(cards, ([key]) => stop(key).column);
	const columns = range(byColumn.size).map((i) => ({
		width: max(byColumn.get(i)!, ([, card]) => card.width)!,
		tab: max(byColumn.get(i)!, ([, card]) => card.tab.width)!
	}));
	const edge = MARGIN + STACK.side;
	const spare = width - 2 * edge - sum(columns, (one) => one.width + one.tab);
	const endsOpen = view.links.some(({ from, to }) => to === '' && stop(from).column === columns.length - 1);
	// Reserve a gap after the last column if a link without a target ends there, or if there's space to spare.
	const gaps = columns.length - (endsOpen || spare / columns.length >= GAP.ample ? 0 : 1);
	// When space is tight, shorten the links from outside the cluster first, because they have no name labels.
	const isTight = cards.has(OUTSIDE) && gaps > 1 && spare / gaps < GAP.tight;
	const share = isTight ? (spare - GAP.entrance) / (gaps - 1) : spare / Math.max(1, gaps);
	const gap = Math.floor(Math.max(GAP.least, Math.min(GAP.most, share)));
	const before = [edge, isTight ? GAP.entrance : gap];
	const rights = cumsum(columns, (one, i) => (before[i] ?? gap) + one.tab + one.width);
	const leftOf = (column: number): number => rights[column]! - columns[column]!.width;

	const passes = new Map(view.links.map((link) => [link, link.to === '' ? [] : ranks.passes(link.from, link.to)]));
	const passing = [...passes.values()].flat().map(({ y }) => y);
	const tops = view.boxes.map(({ key, stack }) => stop(key).y - cards.get(key)!.height / 2 - (stack ? STACK.top : 0));
	const shift = MARGIN - (min([...tops, ...passing]) ?? 0);
	const boxes = new Map(
		[...cards].map(([key, card]): [string, PlacedBox] => {
			const { column, y } = stop(key);
			const { height } = card;
			const { width } = key === OUTSIDE ? card : columns[column]!;
			return [key, { card, x: leftOf(column), y: y + shift - height / 2, width, height, tabY: height / 2 }];
		})
	);

	// Spread the links evenly along each side of a box, sorted by the vertical position of their other end.
	const headingOf = ({ from, to }: AppLink): number => (to === '' || stop(to).column > stop(from).column ? 1 : -1);
	const ends = view.links.flatMap((link) => {
		const { from, to } = link;
		const side = headingOf(link);
		if (to === '') return [{ link, key: from, side, towards: Infinity }];
		return [
			{ link, key: from, side, towards: (passes.get(link)![0] ?? stop(to)).y },
			{ link, key: to, side: -side, towards: (passes.get(link)!.at(-1) ?? stop(from)).y }
		];
	});
	const sides = group(
		sort(ends, ({ towards }) => towards),
		({ key, side }) => `${side} ${key}`
	);
	const anchor = (link: AppLink, key: string, side: number): Point => {
		const { x, y, width, height } = boxes.get(key)!;
		const keys = sides.get(`${side} ${key}`)!.map((end) => end.link.key);
		const spread = scalePoint(keys, [y, y + height]).padding(0.5);
		return { x: side > 0 ? x + width : x, y: key === OUTSIDE ? y + height / 2 : spread(link.key)! };
	};

	const pathOf = (link: AppLink): LinkPath => {
		const heading = headingOf(link);
		const start = anchor(link, link.from, heading);
		if (link.to === '') {
			const place = sides.get(`1 ${link.from}`)!.findIndex((end) => end.link === link);
			const end = {
				x: start.x + Math.min(STUB, (before[stop(link.from).column + 1] ?? gap) - 6),
				y: start.y + Math.min(place, 2) * 14
			};
			return { d: curve([start, end])!, end, heading, label: { left: start.x, right: start.x + gap, y: end.y } };
		}
		const end = anchor(link, link.to, -heading);
		if (link.from === OUTSIDE) {
			const target = boxes.get(link.to)!;
			target.tabY = end.y - target.y;
			end.x -= target.card.tab.width;
		}
		const between = passes.get(link)!.flatMap(({ column, y }) => {
			const xs = [leftOf(column) - columns[column]!.tab, rights[column]!];
			return (heading > 0 ? xs : xs.reverse()).map((x) => ({ x, y: y + shift }));
		});
		const [left, right] = sort([(between.at(-1) ?? start).x, end.x]) as [number, number];
		const tip = { x: end.x - heading * Math.max(TIP, (right - left) * 0.55), y: end.y };
		return {
			d: curve([start, ...between, tip, end])!,
			end,
			heading,
			isRising: start.y > end.y + 4,
			label: { left, right, y: end.y }
		};
	};
	const ways = new Map(view.links.map((link) => [link.key, pathOf(link)]));
	const stacks = stackOutlines(view.boxes, boxes);
	const bottoms = [...boxes.values(), ...stacks].map(({ y, height }) => y + height);
	return {
		boxes,
		paths: ways,
		stacks,
		gap,
		width: (rights.at(-1) ?? 0) + edge + (endsOpen ? gap : 0),
		height: max([...bottoms, ...passing.map((y) => y + shift), ...[...ways.values()].map(({ end }) => end.y)]) ?? 0
	};
}
