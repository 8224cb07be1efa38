import { MANAGER_ICON, WORKER_ICON } from '../../ui/icons/machine-shapes.ts';
import type { Tree } from './tree.ts';

/** A machine's state at the start of the lesson. */
export interface PreviewNode {
	name: string;
	isManager: boolean;
	/** The status as in `docker node ls`, or '' if the machine isn't in a swarm. */
	state: string;
}

/** Returns a machine's 16×16 icon: a hexagon for a manager, or a server for a worker. */
export const glyphOf = ({ isManager, state }: PreviewNode): Tree => [
	'path',
	{
		class: state.includes('Leader') ? 'glyph leader' : 'glyph',
		d: isManager ? MANAGER_ICON : WORKER_ICON
	}
];

/** Shortens the status to match the label in the live diagram. */
export const shortState = ({ state }: PreviewNode): string => state.replace('Ready, ', '');

/** Renders a cluster's machines. If there are more than nine, shows the first eight and a count of the rest. */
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

/** @param isFormed true if the machines start as a swarm, with the first manager as leader */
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
