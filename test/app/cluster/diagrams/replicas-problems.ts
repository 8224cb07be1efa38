// Finds what's wrong with a layout of the Replicas diagram: labels that overlap or stick out, and marks in the wrong place.
import { overlap, type Box } from '../../../../src/app/cluster/diagrams/layout/boxes.ts';
import type { Label } from '../../../../src/app/cluster/diagrams/layout/labels.ts';
import type { ReplicasLayout } from '../../../../src/app/cluster/diagrams/replicas/replicas-layout.ts';
import { isEnded } from '../../../../src/core/view/task-states.ts';
import type { Moment } from '../../../../src/core/view/moments/story.ts';

type Named = Box & { text: string };

const isWithin = (a: Box, b: Box): boolean =>
	a.x >= b.x - 0.01 &&
	a.y >= b.y - 0.01 &&
	a.x + a.width <= b.x + b.width + 0.01 &&
	a.y + a.height <= b.y + b.height + 0.01;
const moved = (labels: readonly Label[], { x, y }: Box): Named[] =>
	labels.map((label) => ({ ...label, x: x + label.x, y: y + label.y }));

export const tasksIn = ({ rows, panel }: ReplicasLayout) => [
	...rows.flatMap(({ tasks }) => tasks),
	...panel.services.flatMap(({ waiting }) => waiting)
];

function problemsWithin(frame: Named, parts: readonly Named[]): string[] {
	return parts.flatMap((part, i) => [
		...(isWithin(part, frame) ? [] : [`"${part.text}" leaves ${frame.text}`]),
		...parts.slice(i + 1).flatMap((other) => (overlap(part, other) ? `"${part.text}" overlaps "${other.text}"` : []))
	]);
}

export function layoutProblems(layout: ReplicasLayout): string[] {
	const { rows, panel, wires, frame, registries, width, height } = layout;
	const boxes = [
		...rows.map((row) => ({ ...row, text: row.scene.node.mark.machine })),
		{ ...panel, text: 'the panel' },
		...registries.map((sheet) => ({ ...sheet, text: sheet.key })),
		...layout.headings,
		...frame.splits.map(({ label }) => label)
	];
	const problems = problemsWithin({ x: 0, y: 0, width, height, text: 'the picture' }, boxes);
	const named = <Own extends Box & { key: string; labels: Label[] }>(item: Own): Named => ({
		...item,
		text: item.labels[0]?.text ?? item.key
	});
	for (const row of rows) {
		const { meter, sign } = row;
		const relative = [
			{ x: 0, y: 0, width: frame.head.width, height: row.height, text: 'the name' },
			...row.labels,
			...(meter ? [{ ...meter, text: 'the reservations' }] : []),
			...(sign ? [{ x: sign.x - 5, y: sign.y - 5, width: 10, height: 10, text: 'the sign' }] : [])
		].map((part) => ({ ...part, x: row.x + part.x, y: row.y + part.y }));
		problems.push(
			...problemsWithin({ ...row, text: row.scene.node.mark.machine }, [
				...relative,
				...[...row.tasks, ...row.volumes, ...row.images].map(named)
			])
		);
		const wire = wires.find(({ key }) => key === row.key);
		const end = wire?.route.at(-1);
		if (end && (Math.abs(end.x - row.x) > 0.01 || end.y < row.y || end.y > row.y + row.height))
			problems.push(`the wire misses ${row.scene.node.mark.machine}`);
		for (const { task } of row.tasks)
			if (task.node !== row.scene.node.mark.machine)
				problems.push(`${task.name} is in the row of ${row.scene.node.mark.machine}`);
	}
	const icons = panel.managers.map(({ x, y, mark }) => ({
		x: x - 6,
		y: y - 6,
		width: 12,
		height: 12,
		text: mark.machine
	}));
	const parts = panel.services.flatMap(({ labels, cells, waiting }) => [
		...labels,
		...cells.map((cell) => ({ ...cell, width: cell.width - 0.01, text: 'a cell' })),
		...waiting.map(named)
	]);
	problems.push(...problemsWithin({ ...panel, text: 'the panel' }, [...panel.labels, ...icons, ...parts]));
	for (const { key, labels, chips, ...sheet } of registries)
		problems.push(...problemsWithin({ ...sheet, x: 0, y: 0, text: key }, [...labels, ...chips.map(named)]));
	for (const item of [
		...tasksIn(layout),
		...rows.flatMap(({ volumes, images }) => [...volumes, ...images]),
		...registries.flatMap(({ chips }) => chips)
	])
		problems.push(...problemsWithin(named(item), moved(item.labels, item)));
	return problems;
}

/** Checks that whatever a moment names is drawn and stands out, and that its arrows are on their machines' wires. */
export function momentProblems(
	layout: ReplicasLayout,
	{ tasks = [], machines = [], arrows = [], isDecision }: Moment
): string[] {
	const drawn = tasksIn(layout);
	const rowOf = (name: string) => layout.rows.findLast(({ scene }) => scene.node.mark.machine === name);
	const subjects = drawn.filter(({ emphasis }) => emphasis === 'subject').map(({ key }) => key);
	const decided = isDecision ? drawn.find(({ key }) => key === tasks[0])?.task.placement : undefined;
	const withVerdicts = layout.rows.filter(({ scene }) =>
		decided?.nodes.some(({ nodeId }) => nodeId === scene.node.mark.nodeId)
	);
	return [
		...tasks.flatMap((id) => (subjects.includes(id) ? [] : `the task ${id} doesn't stand out`)),
		...subjects.flatMap((id) => (tasks.includes(id) ? [] : `the task ${id} stands out without being named`)),
		...machines.flatMap((name) => (rowOf(name)?.scene.emphasis === 'subject' ? [] : `${name} doesn't stand out`)),
		...arrows.flatMap(({ kind, from, to }) =>
			layout.wires.some(
				({ key, look }) => (key === rowOf(from)?.key || key === rowOf(to)?.key) && (look === 'busy' || look === 'lost')
			)
				? []
				: `no wire has "${kind}"`
		),
		...(isDecision && !decided ? ['the decision has no findings'] : []),
		...withVerdicts.flatMap(({ scene, labels, sign }) =>
			labels.length > 0 || sign ? [] : `${scene.node.mark.machine} has no verdict`
		),
		...withVerdicts.flatMap(({ scene }) => {
			// The verdict's number has to be what the reader counts in the row.
			const { service } = drawn.find(({ key }) => key === tasks[0])!.task;
			const { ofService, refusal } = decided!.nodes.find(({ nodeId }) => nodeId === scene.node.mark.nodeId)!;
			const counted = scene.tasks.filter(
				({ task }) =>
					task.service === service &&
					task.id !== tasks[0] &&
					['running', 'ready'].includes(task.desired) &&
					task.listed !== 'pending' &&
					!isEnded(task.listed)
			).length;
			return refusal || counted === ofService
				? []
				: `${scene.node.mark.machine} shows ${counted} tasks, but its verdict says ${ofService}`;
		})
	];
}

/** Returns the place and size of each row and task, to compare the moments of a story. */
export function placesIn(layout: ReplicasLayout): Map<string, string> {
	const placeOf = ({ x, y, width, height }: Box): string => [x, y, width, height].join();
	return new Map([
		...layout.rows.map((row) => [row.key, placeOf(row)] as const),
		...layout.panel.services.map((service) => [service.band.id, placeOf(service)] as const),
		...tasksIn(layout).map((one) => [`${one.task.name} ${one.key} on ${one.task.node}`, placeOf(one)] as const)
	]);
}
