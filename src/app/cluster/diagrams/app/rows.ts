import { curveStepBefore, group, line, max, scalePoint } from 'd3';
import { OUTSIDE, type AppBox, type AppViewModel } from '../../../../core/view/app/app.ts';
import type { Point } from '../motion.ts';
import type { Card } from './cards.ts';
import { MARGIN, stackOutlines, STACK, type PlacedBox, type AppLayout, type LinkPath } from './app-layout.ts';

/** Fraction of the diagram's width that is reserved on the left for links and their labels. */
export const GUTTER = 0.42;
const LINK_PITCH = 32;
const elbow = line<Point>(
	({ x }) => x,
	({ y }) => y
).curve(curveStepBefore);

/**
 * Lays out the boxes vertically for phones, in the order that a request reaches them. Each caller's links run down a
 * separate lane on the left.
 * @param isTight true to save height, by leaving less room around the links' labels
 */
export function layOutRows(
	view: AppViewModel,
	cards: ReadonlyMap<string, Card>,
	width: number,
	isTight = false
): AppLayout {
	const x = Math.round(width * GUTTER);
	const wide = Math.max(width - x - MARGIN - STACK.side, max(cards.values(), (card) => card.width) ?? 0);
	const arriving = group(view.links, ({ from, to }) => to || from);
	const boxes = new Map<string, PlacedBox>();
	let y = isTight ? MARGIN / 2 : MARGIN;
	for (const members of group(sortByRequestOrder(view), ({ stack, key }) => stack || key).values()) {
		const { stack } = members[0]!;
		// The first stack's title fits beside the visitors.
		if (stack) y = isTight && boxes.size === 1 && boxes.has(OUTSIDE) ? y : y + STACK.top;
		for (const { key } of members) {
			const card = cards.get(key)!;
			const links = arriving.get(key)?.length ?? 0;
			const height = key === OUTSIDE ? card.height : Math.max(card.height, links * LINK_PITCH + (isTight ? 7 : 22));
			const across = key === OUTSIDE ? { x: MARGIN / 2, width: card.width } : { x, width: wide };
			boxes.set(key, { card, ...across, y, height, tabY: height / 2 });
			y += key === OUTSIDE ? 24 + links * LINK_PITCH : height + 6;
		}
		if (stack) y += STACK.bottom;
	}
	const senders = [...boxes.keys()].filter((key) => view.links.some(({ from }) => from === key));
	const lane = scalePoint(senders, [16, 16 + Math.min(28, 7 * (senders.length - 1))]);
	const ways = view.links.map((link): [string, LinkPath] => {
		const from = boxes.get(link.from)!;
		const to = boxes.get(link.to) ?? from;
		const place = arriving.get(link.to || link.from)!.indexOf(link);
		const end = { x, y: to.y + 16 + place * LINK_PITCH };
		const turn = { x: lane(link.from)!, y: from.y + from.height - 3 };
		const label = { left: lane.range()[1], right: x, y: end.y };
		if (link.to === '' && link.from === OUTSIDE) {
			const d = elbow([{ x: from.x + from.width / 2, y: from.y + 16 }, end])!;
			return [link.key, { d, end, heading: 1, label: { left: x, right: width, y: end.y } }];
		}
		if (link.to === '') {
			const tip = { x: x - 40, y: end.y };
			return [link.key, { d: elbow([end, tip])!, end: tip, heading: -1, label }];
		}
		if (link.from === OUTSIDE) {
			to.tabY = end.y - to.y + Math.max(0, to.card.tab.height / 2 - 14);
			label.right = end.x -= to.card.tab.width;
		}
		const points = link.from === OUTSIDE ? [turn, end] : [{ x, y: turn.y }, turn, end];
		return [link.key, { d: elbow(points)!, end, heading: 1, label }];
	});
	const stacks = stackOutlines(view.boxes, boxes);
	return { boxes, paths: new Map(ways), stacks, width: x + wide + STACK.side, height: Math.max(y - 6, 40) };
}

function sortByRequestOrder({ boxes, links }: AppViewModel): AppBox[] {
	const ordered = new Set<AppBox>();
	const visit = (box: AppBox | undefined): void => {
		if (!box || ordered.has(box)) return;
		ordered.add(box);
		for (const { from, to } of links) if (from === box.key) visit(boxes.find(({ key }) => key === to));
	};
	[...boxes.filter(({ key }) => !links.some(({ to }) => to === key)), ...boxes].forEach(visit);
	return [...ordered];
}
