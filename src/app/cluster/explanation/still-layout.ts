// Places a moment's arrows and labels between the measured marks of a diagram.
import type { Arrow, Moment } from '../../../core/view/moments/story.ts';
import type { ClusterTexts } from '../../../languages/en/cluster.ts';
import { between, type Box } from '../diagrams/layout/boxes.ts';
import { textWidth } from '../diagrams/layout/text.ts';
import type { Point } from '../diagrams/motion.ts';

/** The measured elements of a diagram, in px from its top left corner. */
export interface Marks {
	width: number;
	height: number;
	machines: ReadonlyMap<string, Box>;
	/** The first of the moment's tasks, if it's drawn. */
	task: Box | undefined;
	texts: readonly Box[];
}

type Tone = 'plain' | 'yes' | 'no' | 'lost' | 'tag';

export interface StillLayout {
	width: number;
	height: number;
	arrows: { d: string; head: Point & { angle: number }; tone: Tone }[];
	labels: (Box & { text: string; tone: Tone })[];
}

const LABEL_HEIGHT = 22;
/** The distance between an arrow's ends and the marks, which leaves room for their rings. */
const GAP = 14;
/** The part of its way between two managers that a lost message is drawn for. */
const LOST_SHARE = 0.8;

const toneOf = ({ kind }: Arrow): Tone =>
	kind === 'no answer' || kind === 'no heartbeat' ? 'lost' : kind === 'yes' || kind === 'no' ? kind : 'plain';
const centreOf = ({ x, y, width, height }: Box): Point => ({ x: x + width / 2, y: y + height / 2 });
const overlap = (a: Box, b: Box): number =>
	Math.max(0, Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x)) *
	Math.max(0, Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y));

export function stillLayout(moment: Moment, marks: Marks, texts: ClusterTexts['moments']): StillLayout {
	const layout: StillLayout = { width: marks.width, height: marks.height, arrows: [], labels: [] };
	const heads: Box[] = [];
	/** Adds a label at the first of the centres where it covers the least. */
	function addLabel(text: string, tone: Tone, centres: (size: { width: number }) => Point[]): void {
		const width = textWidth(text, 13, 'sans', 600) + 16;
		const boxes = centres({ width }).map(({ x, y }) => ({
			x: Math.max(2, Math.min(marks.width - width - 2, x - width / 2)),
			y: Math.max(2, Math.min(marks.height - LABEL_HEIGHT - 2, y - LABEL_HEIGHT / 2)),
			width,
			height: LABEL_HEIGHT
		}));
		const taken = [...marks.texts, ...heads, ...layout.labels, ...(marks.task ? [marks.task] : [])];
		const covered = (box: Box): number => taken.reduce((sum, other) => sum + overlap(box, other), 0);
		layout.labels.push({ ...boxes.reduce((best, box) => (covered(box) < covered(best) ? box : best)), text, tone });
	}

	const ways = (moment.arrows ?? []).flatMap((arrow, i) => {
		const way = wayOf(arrow, moment, marks, i);
		if (!way) return [];
		const tone = toneOf(arrow);
		const { from } = way;
		const to = tone === 'lost' && moment.diagram === 'raft' ? between(from, way.to, LOST_SHARE) : way.to;
		const angle = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
		layout.arrows.push({ d: `M${from.x} ${from.y}L${to.x} ${to.y}`, head: { ...to, angle }, tone });
		heads.push({ x: to.x - 11, y: to.y - 11, width: 22, height: 22 });
		return { arrow, tone, from, to };
	});
	for (const { arrow, tone, from, to } of ways)
		addLabel(texts.arrows[arrow.kind], tone, ({ width }) =>
			[0, -1, 1].flatMap((side) =>
				[0.5, 0.35, 0.65].map((share) => {
					const { x, y } = between(from, to, share);
					const isFlat = Math.abs(to.x - from.x) > 2 * Math.abs(to.y - from.y);
					return isFlat ? { x, y: y + side * LABEL_HEIGHT } : { x: x + side * (width / 2 + 12), y };
				})
			)
		);

	const tagged = moment.tasks?.length ? marks.task : marks.machines.get(moment.machines?.[0] ?? '');
	if (moment.tag && tagged)
		addLabel(texts.tags[moment.tag], 'tag', ({ width }) => {
			const { x, y } = centreOf(tagged);
			const [dx, dy] = [tagged.width / 2 + width / 2 + GAP, tagged.height / 2 + LABEL_HEIGHT / 2 + 6];
			const [below, above] = [
				{ x, y: y + dy },
				{ x, y: y - dy }
			];
			if (moment.diagram === 'raft') return [below, { x: x + dx, y }, { x: x - dx, y }, above];
			// Beside a column or a task, the tag would seem to belong to the neighbour.
			const corner = x + (tagged.width - width) / 2 - 6;
			const onEdges = [1, -1].map((side) => ({ x: corner, y: y + side * (tagged.height / 2 + 6) }));
			return tagged === marks.task ? [below, ...onEdges] : [{ x, y: y + dy - LABEL_HEIGHT - 14 }, below];
		});
	return layout;
}

/** Returns the ends of an arrow, or undefined if one of its machines isn't drawn. */
function wayOf(arrow: Arrow, moment: Moment, marks: Marks, index: number): { from: Point; to: Point } | undefined {
	const from = marks.machines.get(arrow.from);
	const to = marks.machines.get(arrow.to);
	if (!from || !to) return undefined;
	const [a, b] = [centreOf(from), centreOf(to)];
	if (moment.diagram === 'raft') {
		const length = Math.hypot(b.x - a.x, b.y - a.y);
		const share = ({ width, height }: Box): number => Math.min(0.4, (Math.max(width, height) / 2 + GAP) / length);
		return { from: between(a, b, share(from)), to: between(a, b, 1 - share(to)) };
	}
	// Nodes are columns that fill from the top, so arrows run along their lower ends, one above the other.
	const foot = (box: Box): Point => ({
		x: centreOf(box).x,
		y: Math.min(box.y + box.height, marks.height) - 18 - index * (LABEL_HEIGHT + 4)
	});
	// A lost message ends before the receiver's column, so that its cross doesn't seem to mark the receiver.
	const short = toneOf(arrow) === 'lost' ? Math.sign(a.x - b.x) * (to.width / 2 + GAP) : 0;
	return { from: foot(from), to: { ...foot(to), x: b.x + short } };
}
