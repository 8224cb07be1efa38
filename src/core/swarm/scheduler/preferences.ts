import { ENGINE_LABEL_PREFIX, NODE_LABEL_PREFIX, labelOf } from '../constraint.ts';
import type { Task } from '../objects.ts';
import type { NodeInfo } from './nodes.ts';

/** A tree that groups nodes by label value, with one level for each placement preference. */
export interface DecisionTree {
	/** The label shown in explanations, such as 'node.labels.zone = east'. Empty for the root. */
	name: string;
	/** Number of the service's active tasks in this subtree, including those on nodes that fail the filters. */
	tasks: number;
	/** Subtrees by label value. Empty for a leaf. */
	next: Map<string, DecisionTree>;
	/** In a leaf, all nodes that have its label values. */
	nodes: NodeInfo[];
	/** In a leaf, the best nodes that passed the filters. Limited to the number of tasks being scheduled. */
	candidates: NodeInfo[];
	/** True if this leaf was visited before, so its candidates must be filtered again. */
	used: boolean;
}

/**
 * Groups nodes into a decision tree by the task's placement preferences. Nodes without a label share a branch.
 * Preferences that don't name a label are ignored.
 *
 * Source: swarmkit manager/scheduler/nodeset.go.
 * @param maxCandidates the maximum number of candidates per leaf
 */
export function buildTree(
	task: Task,
	nodes: readonly NodeInfo[],
	maxCandidates: number,
	passes: (info: NodeInfo) => boolean,
	less: (a: NodeInfo, b: NodeInfo) => boolean
): DecisionTree {
	const descriptors = (task.spec.placement?.preferences ?? [])
		.map((preference) => preference.spread.spreadDescriptor)
		.filter(isLabel);
	const root = branch('');
	for (const info of nodes) {
		const own = info.activeTasksOf(task.serviceId);
		let leaf = root;
		leaf.tasks += own;
		for (const descriptor of descriptors) {
			const value = labelOf(info.node, descriptor) ?? '';
			let next = leaf.next.get(value);
			if (!next) leaf.next.set(value, (next = branch(`${descriptor} = ${value || 'none'}`)));
			leaf = next;
			leaf.tasks += own;
		}
		leaf.nodes.push(info);
		addCandidate(leaf.candidates, info, maxCandidates, passes, less);
	}
	return root;
}

/**
 * Distributes `n` tasks so that the tree's branches end up with equal task counts, and returns the number placed. A
 * branch that can't take its share is excluded from later rounds.
 *
 * Source: swarmkit manager/scheduler/scheduler.go, scheduleNTasksOnSubtree.
 * @param place places up to `n` tasks on a leaf and returns the number placed
 * @param order returns the branches in the order to visit them
 */
export function scheduleOnSubtree(
	tree: DecisionTree,
	n: number,
	place: (leaf: DecisionTree, n: number) => number,
	order: (branches: DecisionTree[]) => DecisionTree[]
): number {
	if (tree.next.size === 0) return place(tree, n);
	let placed = 0;
	let tasksInUsable = tree.tasks;
	const full = new Set<DecisionTree>();
	for (let moving = true; moving && placed !== n && full.size !== tree.next.size;) {
		moving = false;
		const usable = tree.next.size - full.size;
		const sum = tasksInUsable + n - placed;
		const desired = Math.floor(sum / usable);
		let remainder = sum % usable;
		for (const child of order([...tree.next.values()])) {
			if (full.has(child)) continue;
			const has = child.tasks;
			if (has > desired || (has === desired && remainder === 0)) continue;
			moving = true;
			const share = desired - has + (remainder > 0 ? 1 : 0);
			const taken = scheduleOnSubtree(child, share, place, order);
			// `child.tasks` is deliberately not updated: the next round only distributes the remaining tasks.
			if (taken < share) {
				full.add(child);
				tasksInUsable -= has;
			} else if (remainder > 0) {
				remainder--;
			}
			placed += taken;
		}
	}
	return placed;
}

function branch(name: string): DecisionTree {
	return { name, tasks: 0, next: new Map(), nodes: [], candidates: [], used: false };
}

function isLabel(descriptor: string): boolean {
	const lower = descriptor.toLowerCase();
	return [NODE_LABEL_PREFIX, ENGINE_LABEL_PREFIX].some(
		(prefix) => lower.length > prefix.length && lower.startsWith(prefix)
	);
}

/**
 * Adds a node to the candidates if it's among the best `maxCandidates`. Worse nodes skip the filters, so they don't
 * affect the rejection counts.
 */
function addCandidate(
	candidates: NodeInfo[],
	info: NodeInfo,
	maxCandidates: number,
	passes: (info: NodeInfo) => boolean,
	less: (a: NodeInfo, b: NodeInfo) => boolean
): void {
	if (candidates.length < maxCandidates) {
		if (passes(info)) candidates.push(info);
		return;
	}
	let worst = 0;
	for (let i = 1; i < candidates.length; i++) if (less(candidates[worst]!, candidates[i]!)) worst = i;
	if (maxCandidates > 0 && less(info, candidates[worst]!) && passes(info)) candidates[worst] = info;
}
