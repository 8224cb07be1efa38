// Lays out the Raft and Ingress stills of a story. No label may overlap another or leave the picture, each mark must
// touch the object that it names, and nothing may move from one moment to the next.
import { isDeepStrictEqual } from 'node:util';
import { boxAround, overlap, type Box, type Extent } from '../../../src/app/cluster/diagrams/layout/boxes.ts';
import { textWidth } from '../../../src/app/cluster/diagrams/layout/text.ts';
import type { Point } from '../../../src/app/cluster/diagrams/motion.ts';
import { BEFORE_CUT } from '../../../src/app/cluster/diagrams/raft/still-arcs.ts';
import {
	raftStillLayout,
	RIM,
	TAIL,
	type RaftStillLayout
} from '../../../src/app/cluster/diagrams/raft/still-layout.ts';
import { LANGUAGES } from '../../../src/core/locale/languages.ts';
import type { ClusterView } from '../../../src/core/view/cluster.ts';
import { ingressView, requestKey } from '../../../src/core/view/ingress/ingress.ts';
import { isLost, type Moment, type StillOf } from '../../../src/core/view/moments/story.ts';
import { raftView, type RaftViewModel } from '../../../src/core/view/raft/raft.ts';
import type { ClusterTexts } from '../../../src/languages/en/cluster.ts';
import { CLUSTER_TEXTS } from '../../../src/languages/narration/cluster-texts.ts';
import { checkIngress } from './ingress-stills.ts';

/** The stage on a laptop, with and without small diagrams beside it, and on a phone. */
const SPACES: readonly Extent[] = [
	{ width: 1040, height: 340 },
	{ width: 680, height: 240 },
	{ width: 390, height: 170 }
];

type Named = Box & { name: string };

/** One laid-out still. `places` must be the same throughout the story. */
interface Checked {
	problems: string[];
	places: unknown;
}

/** @returns the problems, and the number of pictures of each diagram */
export function checkStills(
	moments: readonly Moment[],
	frames: readonly ClusterView[]
): { problems: string[]; raft: number; ingress: number } {
	const result = { problems: [] as string[], raft: 0, ingress: 0 };
	function check<View>(
		diagram: 'raft' | 'ingress',
		viewOf: (frame: ClusterView) => View,
		lookAt: (still: StillOf<View>, space: Extent, texts: ClusterTexts) => Checked
	): void {
		const indexes = [...moments.keys()].filter((i) => moments[i]!.diagram === diagram);
		const views = indexes.length > 0 ? frames.map(viewOf) : [];
		for (const language of LANGUAGES) {
			for (const space of SPACES) {
				const stills = indexes.map((index) =>
					lookAt({ moments, index, frames: views }, space, CLUSTER_TEXTS[language])
				);
				result[diagram] += stills.length;
				for (const [i, { problems, places }] of stills.entries()) {
					if (!isDeepStrictEqual(places, stills[0]!.places)) problems.push('the layout has changed');
					result.problems.push(
						...problems.map((one) => `moment ${indexes[i]! + 1}, ${language}, ${space.width} px: ${one}`)
					);
				}
			}
		}
	}
	const last = moments.at(-1)!.statement;
	const key = last.is === 'event' ? requestKey(last.event.seq) : '';
	check('raft', (frame) => raftView(frame, () => 'worker'), checkRaft);
	check(
		'ingress',
		(frame) => ingressView(frame, () => 'worker', key),
		(still, space, texts) =>
			still.frames.at(-1)!.flight?.key === key
				? checkIngress(still, space, texts)
				: { problems: ["the request isn't drawn"], places: 0 }
	);
	return result;
}

function crowding(boxes: readonly Named[], { width, height }: Extent): string[] {
	return boxes.flatMap((box, i) => [
		...(box.x < 0 || box.y < 0 || box.x + box.width > width + 0.5 || box.y + box.height > height + 0.5
			? [`${box.name} leaves the picture`]
			: []),
		...boxes.slice(i + 1).flatMap((other) => (overlap(box, other) ? `${box.name} overlaps ${other.name}` : []))
	]);
}

function raftBoxes({ machines, notes, cutLabel, sides, gauge, subject, radius }: RaftStillLayout): Named[] {
	const shape = { width: 1.74 * (radius + RIM), height: 2 * (radius + RIM) - 1 };
	const lines = gauge ? [...gauge.lines, ...gauge.notes] : [];
	const gaugeWidth = Math.max(0, ...(gauge?.lines ?? []).map((line) => textWidth(line, 13, 'sans', 600)));
	return [
		...machines.flatMap((one) => [
			{ name: one.name, ...boxAround(one, shape) },
			{ name: `the role of ${one.name}`, ...one.label }
		]),
		...[...notes, cutLabel, subject].flatMap((label) => (label ? { ...label, name: label.lines.join(' ') } : [])),
		...sides.map((side) => ({ ...side, name: side.text })),
		...(gauge
			? [
					{
						name: 'the gauge',
						x: gauge.x,
						y: gauge.y - 8 * lines.length,
						width: gauge.textX + gaugeWidth,
						height: 16 * lines.length
					}
				]
			: [])
	];
}

function checkRaft(still: StillOf<RaftViewModel>, space: Extent, texts: ClusterTexts): Checked {
	const layout = raftStillLayout(still, space, texts);
	const { machines, arcs, notes, cuts, radius, width, height } = layout;
	const { arrows = [], tag, machines: named = [] } = still.moments[still.index]!;
	const view = still.frames[still.index]!;
	const boxes = raftBoxes(layout);
	const problems = crowding(boxes, { width: space.width, height });
	const placeOf = (name: string | undefined) => machines.find((one) => one.name === name);
	const touches = (point: Point, name: string): boolean =>
		Math.hypot(point.x - placeOf(name)!.x, point.y - placeOf(name)!.y) <= radius + RIM + 12;

	const { statement } = still.moments[still.index]!;
	const isHeal = 'event' in statement && statement.event.type === 'fault' && statement.event.text === 'heal';
	if (isHeal && (view.partition || layout.cutLabel?.tone !== 'good')) problems.push("the repair doesn't show");
	if (arcs.filter(({ arrow }) => arrow).length !== arrows.length) problems.push('a message is missing');
	if (tag && !notes.some((note) => note.machine === named[0] && note.tone === 'tag'))
		problems.push(`${tag} is missing`);
	for (const { machine, x, y, width: across } of notes) {
		const place = placeOf(machine)!;
		const isBelow = Math.abs(x + across / 2 - place.x) < 1 && y - TAIL <= place.label.y + place.label.height;
		if (!isBelow || place.isDimmed) problems.push(`the note of ${machine} doesn't point at it`);
	}
	for (const { arrow, way, fault } of arcs) {
		if (!arrow) continue;
		const { kind, from, to } = arrow;
		const [name, end] = [`${kind} from ${from} to ${to}`, way.at(-1)!];
		const [sender, receiver] = [from, to].map((one) => view.managers.find(({ machine }) => machine === one));
		if (!touches(way[0]!, from)) problems.push(`${name} doesn't start at its sender`);
		if (!isLost(arrow) && !touches(end, to)) problems.push(`${name} doesn't arrive`);
		if (cuts.some(({ x, isRepaired }) => !isRepaired && (x - way[0]!.x) * (x - end.x) < 0))
			problems.push(`${name} crosses the partition`);
		const isAtFault =
			sender?.role === 'stopped'
				? touches(end, from)
				: sender?.side !== receiver?.side
					? cuts.some(({ x }) => Math.abs(x - end.x) <= BEFORE_CUT + 1)
					: receiver?.role !== 'stopped' || touches(end, to);
		if (isLost(arrow) && !(fault && isAtFault)) problems.push(`${name} doesn't stop at the fault`);
		const others = boxes.filter((box) => box.name !== from && box.name !== to);
		for (const box of others.filter((one) =>
			way.some((point) => overlap(boxAround(point, { width: 3, height: 3 }), one))
		))
			problems.push(`${name} strikes out ${box.name}`);
	}
	return { problems, places: [width, height, radius, machines.map(({ name, x, y }) => [name, x, y])] };
}
