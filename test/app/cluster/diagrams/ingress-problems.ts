// Checks a layout of the Ingress diagram: nothing overlaps or leaves its place, and each hop ends where the request did.
import type { IngressLayout } from '../../../../src/app/cluster/diagrams/ingress/ingress-layout.ts';
import { boxAround, overlap, type Box } from '../../../../src/app/cluster/diagrams/layout/boxes.ts';
import type { Label } from '../../../../src/app/cluster/diagrams/layout/labels.ts';
import { rowOf } from '../../../../src/app/cluster/diagrams/rows/frame.ts';

type Named = Box & { name: string };

const named = (label: Label): Named => ({ ...label, name: `"${label.text}"` });

const contains = (outer: Box, inner: Box): boolean =>
	inner.x >= outer.x - 0.5 &&
	inner.y >= outer.y - 0.5 &&
	inner.x + inner.width <= outer.x + outer.width + 0.5 &&
	inner.y + inner.height <= outer.y + outer.height + 0.5;

/** Reports the boxes that overlap each other, or aren't inside one of `places`. */
const crowding = (boxes: readonly Named[], places: readonly Box[]): string[] =>
	boxes.flatMap((box, i) => [
		...(places.some((place) => contains(place, box)) ? [] : [`${box.name} leaves its place`]),
		...boxes.slice(i + 1).flatMap((other) => (overlap(box, other) ? `${box.name} overlaps ${other.name}` : []))
	]);

export function ingressProblems(layout: IngressLayout): string[] {
	const { view, frame, panel, stops, gates, small, hops } = layout;
	const boxes: Named[] = [
		...frame.rows.map((row) => ({ ...row, width: frame.head.width, name: `the name of ${row.node.mark.machine}` })),
		...stops.map((one) => ({ ...one, name: `the box of ${one.stop.key}` })),
		...gates.map((one) => ({ ...one, name: `the gate of ${one.gate.port}` })),
		...small.boxes.map((one) => ({ ...one, name: `the small ${one.task.name}` })),
		...[...panel.labels, ...panel.outcome, ...layout.labels, ...layout.reason, ...small.labels].map(named)
	];
	const problems = [
		...crowding([{ ...panel, name: 'the panel' }], [{ x: 0, y: 0, width: layout.width, height: layout.height }]),
		...crowding(boxes, [panel, frame.headings, ...frame.rows]),
		...gates.flatMap((gate) => crowding(gate.labels.map(named), [gate])),
		...stops.flatMap((stop) =>
			crowding([...stop.labels.map(named), ...(stop.tag ? [{ ...stop.tag, name: 'the tag' }] : [])], [stop])
		)
	];

	const isStory = stops.some(({ isDimmed }) => isDimmed !== undefined);
	const path = view.flight?.path ?? [];
	if (!isStory && hops.length !== path.length) problems.push(`${hops.length} of ${path.length} hops are drawn`);
	if (!isStory && view.flight && panel.outcome.length === 0) problems.push('the outcome is missing');
	for (const [i, { end, endsAt }] of hops.entries()) {
		const { from, to, isAnswered, firewall } = path[i]!;
		const row = to && rowOf(frame, endsAt === 'edge' && firewall ? firewall.machine : to.machine);
		if (!row) continue;
		const targets: Record<typeof endsAt, readonly Box[]> = {
			stop: stops.filter(({ stop, stage }) => stop.isChosen && stage === i + 1),
			gate: gates.filter((gate) => contains(row, gate)),
			edge: [row],
			split: frame.splits
		};
		if (!targets[endsAt].some((box) => overlap(boxAround(end, { width: 16, height: 2 }), box)))
			problems.push(`hop ${i + 1} doesn't touch its ${endsAt} on the way to ${to.name}`);
		if (isAnswered && endsAt !== 'stop') problems.push(`hop ${i + 1} was answered, but doesn't arrive`);
		const source = rowOf(frame, from.machine)?.node;
		if (source && !source.isOutside && source.side !== row.node.side && !isAnswered && endsAt !== 'split')
			problems.push(`hop ${i + 1} crosses the split`);
	}
	return problems;
}
