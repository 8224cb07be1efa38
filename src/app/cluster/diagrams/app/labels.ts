import { max, sort } from 'd3';
import type { AppNote } from '../../../../languages/narration/app-text.ts';
import { isBlocked, type AppLink, type AppViewModel } from '../../../../core/view/app/app.ts';
import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
import { boxAround, takeSpot, type Box } from '../layout/boxes.ts';
import { labelAt, mono, sans, widthIn, type Font, type Label } from '../layout/labels.ts';
import { wrap, wrapName } from '../layout/text.ts';
import { titleWidth } from './arrange.ts';
import { STACK, type AppLayout, type LinkPath } from './app-layout.ts';

/** A line of text beside a link, before it has a position. */
interface Line {
	text: string;
	look: 'name' | 'reason' | 'count';
}

const FONTS: Record<Line['look'], Font> = { name: mono(11, 500), reason: sans(11, 600), count: sans(11) };
const LINE = 13;
const MAX_NAMES = 2;
/** Extra distances between a label and its link, in px, that are tried in order until the label fits. */
const SHIFTS = [0, 5, 12];

/**
 * Positions the labels of all links: names above the line, and failures or request counts below it. Failures are placed
 * first, and labels that don't fit are omitted.
 */
export function linkLabels(view: AppViewModel, layout: AppLayout, texts: ClusterTexts): Map<string, Label[]> {
	const { links } = view;
	const labels = new Map(links.map(({ key }): [string, Label[]] => [key, []]));
	const taken: Box[] = [
		...[...layout.boxes.values()].flatMap((box) => [
			box,
			boxAround({ x: box.x - box.card.tab.width / 2, y: box.y + box.tabY }, box.card.tab)
		]),
		...layout.stacks.map(({ x, y, name }) => ({
			x,
			y,
			width: STACK.side + titleWidth(name, texts),
			height: STACK.top
		})),
		...[...layout.paths.values()].map(({ end, heading }) =>
			boxAround({ x: end.x - heading * 14, y: end.y }, { width: 28, height: 2 })
		)
	];
	const put = (link: AppLink, sides: number[], linesIn: (width: number) => Line[]): boolean => {
		const way = layout.paths.get(link.key)!;
		const lines = linesIn(way.label.right - way.label.left - 8);
		const extent = { width: max(lines, widthOf) ?? 0, height: lines.length * LINE };
		const clear = extent.height / 2 + (isBlocked(link, view) ? 9 : link.isFailing ? 7 : 4);
		const spots = sides
			.flatMap((side) =>
				SHIFTS.map((shift) => ({ x: middleOf(way, extent.width), y: way.label.y + side * (clear + shift) }))
			)
			.filter(({ y }) => y >= extent.height / 2);
		const spot = lines.length > 0 && takeSpot(spots, extent, taken);
		if (!spot) return false;
		const top = spot.y - extent.height / 2;
		for (const [i, line] of lines.entries()) {
			const tone = line.look === 'name' ? 'ink' : link.isFailing ? 'bad' : 'quiet';
			const label = labelAt(line.text, spot.x - widthOf(line) / 2, top + i * LINE + 6, FONTS[line.look], tone);
			labels.get(link.key)!.push({ ...label, ground: 'halo' });
		}
		return true;
	};
	const as = (look: Line['look'], strings: string[]): Line[] => strings.map((text) => ({ text, look }));
	/** Omit a label if wrapping it would break a word or a request count. */
	const wrapped = (look: Line['look'], text: string, width: number): Line[] =>
		(look === 'count' ? [text] : (text.match(/\w+/g) ?? [])).some((word) => widthOf({ text: word, look }) > width)
			? []
			: as(look, look === 'name' ? wrapName(text, width, 11) : wrap(text, width, 11, 'sans', 600));

	for (const link of links) {
		const { failure, isFailing } = link;
		if (isBlocked(link, view)) put(link, [1, -1], (width) => wrapped('reason', texts.app.blocked, width - 12));
		if (!failure || !isFailing || isBlocked(link, view)) continue;
		const reason = (width: number): Line[] => wrapped('reason', texts.app.reason(failure), width);
		const count = texts.app.failed(failure);
		if (!put(link, [1], (width) => [...reason(width), ...wrapped('count', count, width)])) put(link, [1, -1], reason);
	}
	for (const link of sort(links, ({ isFailing }) => !isFailing)) {
		const { names } = link;
		const shown = names.length > MAX_NAMES ? [`${names[0]} +${names.length - 1}`] : names;
		put(link, [-1, 1], (width) => shown.flatMap((name) => wrapped('name', name, width)));
	}
	for (const link of links) {
		const all = link.passed + link.failed;
		const sides = layout.paths.get(link.key)!.isRising && link.names.length === 0 ? [-1, 1] : [1];
		if (!link.isFailing && all > 0) put(link, sides, (width) => wrapped('count', texts.app.requests(all), width));
	}
	return labels;
}

const widthOf = ({ text, look }: Line): number => widthIn(text, FONTS[look]);

/** Returns the x coordinate of a label's centre. Labels go near the end of their link, where the line is horizontal. */
function middleOf({ label: { left, right }, end, heading }: LinkPath, width: number): number {
	const half = width / 2 + Math.min(11, (right - left - width) / 2);
	return Math.max(left + half, Math.min(right - half, end.x - heading * 8));
}

/** Returns the caption's lines: as many complete notes as fit within the line limit, but at least one. */
export function captionOf(notes: readonly AppNote[], width: number, maxLines: number, texts: ClusterTexts): string[] {
	const strings = notes.flatMap(({ text, isCaption }) => (isCaption ? text : []));
	const linesOf = (count: number): string[] => wrap(strings.slice(0, count).join(texts.space), width, 12);
	let count = 1;
	while (count < strings.length && linesOf(count + 1).length <= maxLines) count++;
	return linesOf(count);
}
