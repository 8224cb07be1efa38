// Finds what's wrong with a layout of the Raft diagram: labels that overlap or stick out, and messages that go astray.
import { boxAround, overlap, type Box } from '../../../../src/app/cluster/diagrams/layout/boxes.ts';
import type { Point } from '../../../../src/app/cluster/diagrams/motion.ts';
import type { RaftLayout } from '../../../../src/app/cluster/diagrams/raft/raft-layout.ts';
import { rowOf } from '../../../../src/app/cluster/diagrams/rows/frame.ts';

type Named = Box & { text: string };

const isWithin = (a: Box, b: Box): boolean =>
	a.x >= b.x - 0.01 &&
	a.y >= b.y - 0.01 &&
	a.x + a.width <= b.x + b.width + 0.01 &&
	a.y + a.height <= b.y + b.height + 0.01;

export function raftProblems(layout: RaftLayout): string[] {
	const { frame, panel, timers, exchanges, log, tasks, labels, width, height } = layout;
	const bubbles = exchanges.flatMap((exchange) => exchange.bubbles);
	const parts: Named[] = [
		...frame.rows.map((row) => ({ ...row, width: frame.head.width, text: `the name of ${row.node.mark.machine}` })),
		...frame.splits.map(({ label }) => label),
		...panel.labels,
		...panel.managers.map((icon) => ({
			...boxAround(icon, { width: 12, height: 13 }),
			text: 'a manager in the panel'
		})),
		...timers.labels,
		...timers.bars.map((bar) => ({ ...bar, text: `the timer of ${bar.machine}` })),
		...bubbles.map((bubble) => ({ ...bubble, text: bubble.label.text })),
		...(log?.entries.map((entry) => ({ ...entry, text: `entry ${entry.entry.index}` })) ?? []),
		...(log?.labels ?? []),
		...tasks.boxes.map((box) => ({ ...box, text: box.task.name })),
		...tasks.labels,
		...labels
	];
	const problems = parts.flatMap((part, i) => [
		...(isWithin(part, { x: 0, y: 0, width, height }) ? [] : [`"${part.text}" leaves the picture`]),
		...parts.slice(i + 1).flatMap((other) => (overlap(part, other) ? `"${part.text}" overlaps "${other.text}"` : []))
	]);
	for (const label of panel.labels) if (!isWithin(label, panel)) problems.push(`"${label.text}" leaves the panel`);
	for (const bubble of bubbles)
		if (!isWithin(bubble, rowOf(frame, bubble.machine)!)) problems.push(`"${bubble.label.text}" leaves its row`);
	for (const { labels: own, ...entry } of log?.entries ?? [])
		for (const label of own) if (!isWithin(label, entry)) problems.push(`"${label.text}" leaves its entry`);

	const isIn = ({ y }: Point, machine: string): boolean => {
		const row = rowOf(frame, machine)!;
		return y >= row.y && y <= row.y + row.height;
	};
	for (const { message, points } of exchanges.flatMap(({ ways }) => ways)) {
		const name = `the message from ${message.from.machine} to ${message.to.machine}`;
		const [start, end] = [points[0]!, points.at(-1)!];
		if (!isIn(start, message.from.machine)) problems.push(`${name} doesn't start at its sender`);
		if (message.look !== 'lost' && !isIn(end, message.to.machine)) problems.push(`${name} doesn't arrive`);
		if (frame.splits.some(({ y, height: gap }) => (y + gap / 2 - start.y) * (y + gap / 2 - end.y) < 0))
			problems.push(`${name} crosses a split`);
		for (const [i, to] of points.slice(1).entries()) {
			const from = points[i]!;
			const stretch = {
				x: Math.min(from.x, to.x),
				y: Math.min(from.y, to.y),
				width: Math.abs(to.x - from.x),
				height: Math.abs(to.y - from.y)
			};
			const inner = (box: Box): Box => ({
				x: box.x + 0.5,
				y: box.y + 0.5,
				width: box.width - 1,
				height: box.height - 1
			});
			for (const part of parts) if (overlap(stretch, inner(part))) problems.push(`${name} strikes out "${part.text}"`);
		}
	}
	return problems;
}
