import type { Tree } from './tree.ts';

/** A machine as it is when the lesson begins. */
export interface PreviewNode {
	name: string;
	isManager: boolean;
	/** As `docker node ls` says; '' while it's in no swarm. */
	state: string;
}

/** A hexagon for a manager and a square for a worker, on a grid of 16. */
export const glyphOf = ({ isManager, state }: PreviewNode): Tree => [
	'path',
	{
		class: state.includes('Leader') ? 'glyph leader' : 'glyph',
		d: isManager ? 'M8 1l6 3.5v7L8 15l-6-3.5v-7z' : 'M2 2h12v12H2z'
	}
];

/** As in the running lab's diagram. */
export const shortState = ({ state }: PreviewNode): string => state.replace('Ready, ', '');

/** The machines of a cluster, in as many rows as their names need. Of more than nine, the last ones are only counted. */
export function drawNodes(nodes: readonly PreviewNode[]): Tree {
	const draw = (node: PreviewNode, i: number): Tree =>
		i === 8 && nodes[9]
			? ['b', {}, `+${nodes.length - i}`]
			: [
					'div',
					{ class: node.state ? 'node' : 'node apart' },
					['b', {}, ['svg', { width: 16, height: 16 }, glyphOf(node)], node.name],
					['span', {}, shortState(node)]
				];
	return ['div', { class: 'nodes' }, ...nodes.slice(0, 9).map(draw)];
}

/** @param isFormed whether the machines are a swarm from the start, which the first manager leads */
export function nodesOf(
	machines: readonly { name: string; role: 'manager' | 'worker'; outside?: true }[],
	isFormed: boolean
): PreviewNode[] {
	const leader = machines.find(({ role }) => role === 'manager');
	return machines.map((machine) => {
		const isManager = machine.role === 'manager' && !machine.outside;
		const state = machine === leader ? 'Ready, Leader' : isManager ? 'Ready, Reachable' : 'Ready';
		return { name: machine.name, isManager, state: isFormed ? state : '' };
	});
}
