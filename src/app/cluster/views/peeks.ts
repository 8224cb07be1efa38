import type { DiagramName } from '../../../core/lesson/lesson-types.ts';
import type { ClusterView } from '../../../core/view/cluster.ts';
import type { PeekDemand } from '../../state/workspace.svelte.ts';
import { isCoreDiagram } from './subject.ts';

export interface PeekSituation {
	main: DiagramName;
	/** The available diagrams, with those listed by the lesson first. */
	diagrams: readonly DiagramName[];
	demand: PeekDemand;
	/** True if the main diagram needs the whole width. */
	isCrowded: boolean;
	isIncident: boolean;
}

/**
 * Returns the diagrams to show beside the main one. By default, Replicas, Raft and Ingress only accompany each other,
 * and stay away from incidents, where finding the right diagram is part of the task.
 */
export function peeksFor(cluster: ClusterView, situation: PeekSituation): DiagramName[] {
	const { main, diagrams, demand, isCrowded, isIncident } = situation;
	const others = diagrams.filter((name) => name !== main);
	if (demand === 'step') return others.slice(0, 2);
	if (isCrowded || (demand === 'default' && (isIncident || !isCoreDiagram(main)))) return [];
	if (!others.some(isCoreDiagram)) return others.slice(0, 2);
	const hasContent = {
		replicas: (cluster.bestStore()?.nodes.size ?? 0) > 0,
		raft: cluster.managers().length > 0,
		ingress: [...(cluster.bestStore()?.services.values() ?? [])].some(({ ports }) =>
			ports.some(({ protocol, published }) => protocol === 'tcp' && published > 0)
		)
	};
	return (['replicas', 'raft', 'ingress'] as const).filter((name) => name !== main && hasContent[name]).slice(0, 2);
}

/** How the small diagrams are drawn. Without thumbnails, Raft's line goes below the main diagram instead of beside it. */
export interface SideLayout {
	thumbnails: readonly DiagramName[];
	hasRaftLine: boolean;
}

/** Reduces Raft to a line if there's only one manager. */
export function sideLayout(names: readonly DiagramName[], managers: number): SideLayout {
	const hasRaftLine = managers === 1 && names.includes('raft');
	return { thumbnails: hasRaftLine ? names.filter((name) => name !== 'raft') : names, hasRaftLine };
}

interface Load {
	nodes: number;
	tasks: number;
}

/** Beyond these sizes, a thumbnail is unreadable, and redrawing it takes frames from the main diagram. */
const MAX_LOAD = { nodes: 12, tasksPerNode: 16 } as const;

/** Returns true if the cluster is so large that the main diagram gets the whole stage. */
export function needsWholeWidth({ nodes, tasks }: Load): boolean {
	return nodes > MAX_LOAD.nodes || tasks > MAX_LOAD.tasksPerNode * Math.max(1, nodes);
}

/** Counts the nodes and the desired tasks. That's much cheaper than building the Replicas diagram's view model. */
export function loadOf(cluster: ClusterView): Load {
	const store = cluster.bestStore();
	const nodes = store?.nodes.size ?? 0;
	const services = [...(store?.services.values() ?? [])];
	return {
		nodes,
		tasks: services.reduce((sum, { mode, replicas }) => sum + (mode === 'global' ? nodes : replicas), 0)
	};
}
