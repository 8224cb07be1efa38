import { emptyBox, type AppBox, type AppLink, type AppViewModel } from './app.ts';

/**
 * Collapses each of `stacks` into a single box. Links within a stack are dropped, and links to or from it are merged.
 */
export function collapseStacks(view: AppViewModel, stacks: readonly string[]): AppViewModel {
	if (stacks.length === 0) return view;
	const keys = new Map(view.boxes.map(({ key, stack }) => [key, stacks.includes(stack) ? `stack ${stack}` : key]));
	const moved = view.links.map((link) => ({ ...link, from: keys.get(link.from)!, to: keys.get(link.to) ?? '' }));
	const boxes = [...Map.groupBy(view.boxes, ({ key }) => keys.get(key)!)].map(([key, members]): AppBox => {
		const first = members[0]!;
		if (first.key === key) return first;
		return {
			...emptyBox(key, 'stack', first.stack),
			members: members.length,
			running: total(members, 'running'),
			wanted: total(members, 'wanted'),
			ports: members.flatMap(({ ports }) => ports),
			partlyBlocked: members.flatMap(({ partlyBlocked }) => partlyBlocked),
			blockedPorts: members.flatMap(({ blockedPorts }) => blockedPorts),
			hidesFailure: moved.some(({ from, to, isFailing }) => isFailing && from === key && to === key),
			seq: first.seq
		};
	});
	const between = moved.filter(({ from, to }) => from !== to);
	const links = [...Map.groupBy(between, ({ key, from, to }) => (to === '' ? key : `${from} > ${to}`))].map(
		([key, same]): AppLink => ({
			...(same.find(({ isFailing }) => isFailing) ?? same.find(({ failed }) => failed > 0) ?? same[0]!),
			key,
			names: [...new Set(same.flatMap(({ names }) => names))],
			passed: total(same, 'passed'),
			failed: total(same, 'failed')
		})
	);
	return { ...view, boxes, links };
}

const total = <Field extends string>(all: readonly Record<Field, number>[], field: Field): number =>
	all.reduce((sum, one) => sum + one[field], 0);
