import type { Rng } from '../../sim/rng.ts';
import type { Task, Timestamp } from '../objects.ts';
import { MAX_FAILURES, type NodeInfo } from './nodes.ts';
import type { Pipeline } from './pipeline.ts';
import { buildTree, scheduleOnSubtree, type DecisionTree } from './preferences.ts';

/** The assignment of one task to a node. */
export interface SchedulingDecision {
	/** The task before the assignment. */
	old: Task;
	/** The task in state ASSIGNED, with its node set. */
	task: Task;
	info: NodeInfo;
	/** A human-readable reason for the choice, such as 'fewest tasks of web (0), fewest in all (2)'. */
	why: string;
}

export interface SchedulingContext {
	nodes: readonly NodeInfo[];
	pipeline: Pipeline;
	rng: Rng;
	nowMs: number;
	timestamp: Timestamp;
}

/**
 * Returns true if node `a` is a better choice than `b`. Compares recent failures (if either node has too many), then
 * the service's task count, then the total task count.
 *
 * Source: swarmkit manager/scheduler/scheduler.go, nodeLess.
 */
export function isBetter(a: NodeInfo, b: NodeInfo, task: Task, nowMs: number): boolean {
	const failuresA = a.recentFailures(task, nowMs);
	const failuresB = b.recentFailures(task, nowMs);
	if ((failuresA >= MAX_FAILURES || failuresB >= MAX_FAILURES) && failuresA !== failuresB) return failuresA < failuresB;
	const ofService = a.activeTasksOf(task.serviceId) - b.activeTasksOf(task.serviceId);
	if (ofService !== 0) return ofService < 0;
	return a.activeTasks < b.activeTasks;
}

/**
 * Assigns nodes to tasks with the same service and spec version, and updates each NodeInfo. Tasks and nodes are
 * shuffled to imitate Go's map iteration order.
 *
 * Source: swarmkit manager/scheduler/scheduler.go, scheduleTaskGroup.
 * @returns the placed tasks and the remaining tasks, for which `pipeline.explain()` gives the reason
 */
export function scheduleTaskGroup(
	group: readonly Task[],
	context: SchedulingContext
): { placed: SchedulingDecision[]; left: Task[] } {
	const { pipeline, rng, nowMs } = context;
	const waiting = rng.shuffle(group);
	const first = waiting[0];
	if (!first) return { placed: [], left: [] };
	const placed: SchedulingDecision[] = [];
	const less = (a: NodeInfo, b: NodeInfo): boolean => isBetter(a, b, first, nowMs);
	const passes = (info: NodeInfo): boolean => pipeline.process(info);
	pipeline.setTask(first);
	const tree = buildTree(first, rng.shuffle(context.nodes), group.length, passes, less);
	const place = (leaf: DecisionTree, n: number): number => {
		const nodes = orderedNodes(leaf, passes, less);
		const before = placed.length;
		scheduleOnNodes(n, waiting, nodes, leaf, { ...context, less, passes }, placed);
		return placed.length - before;
	};
	scheduleOnSubtree(tree, group.length, place, (branches) => rng.shuffle(branches));
	return { placed, left: waiting };
}

/** Returns a leaf's candidate nodes, best first. Reapplies the filters if the leaf was visited before. */
function orderedNodes(
	leaf: DecisionTree,
	passes: (info: NodeInfo) => boolean,
	less: (a: NodeInfo, b: NodeInfo) => boolean
): NodeInfo[] {
	if (leaf.used) leaf.candidates = leaf.candidates.filter(passes);
	leaf.used = true;
	return leaf.candidates.sort((a, b) => (less(a, b) ? -1 : less(b, a) ? 1 : 0));
}

/**
 * Places up to `n` tasks on the sorted nodes. Fills each node until the next node is strictly better, and uses round
 * robin after reaching the last node. This doesn't always even out an existing imbalance.
 */
function scheduleOnNodes(
	n: number,
	waiting: Task[],
	nodes: readonly NodeInfo[],
	leaf: DecisionTree,
	context: SchedulingContext & { less(a: NodeInfo, b: NodeInfo): boolean; passes(info: NodeInfo): boolean },
	placed: SchedulingDecision[]
): void {
	if (nodes.length === 0) return;
	const refused = new Set<number>();
	let at = 0;
	for (let count = 1; count <= n; count++) {
		const old = waiting.shift();
		if (!old) return;
		const info = nodes[at % nodes.length]!;
		const why = explainChoice(info, old, leaf, context);
		const task = assigned(old, info, context);
		info.addTask(task);
		context.pipeline.volumes.reserve(task);
		placed.push({ old, task, info, why });
		if (count === n) return;
		if (at + 1 < nodes.length) {
			if (context.less(nodes[at + 1]!, info)) at++;
		} else {
			at++;
		}
		const from = at;
		while (refused.has(at % nodes.length) || !context.passes(nodes[at % nodes.length]!)) {
			refused.add(at % nodes.length);
			at++;
			if (at - from === nodes.length) return;
		}
	}
}

function assigned(task: Task, info: NodeInfo, { pipeline, timestamp }: SchedulingContext): Task {
	const generic = info.genericFor(task);
	// Ignore mounts that have no available volume. SwarmKit only logs this error.
	const volumes = pipeline.volumes.choose(task, info).attachments;
	return {
		...task,
		nodeId: info.id,
		...(generic.length > 0 ? { assignedGenericResources: generic } : {}),
		...(volumes.length > 0 ? { volumes } : {}),
		status: { state: 'ASSIGNED', timestamp, message: 'scheduler assigned task to node' }
	};
}

/**
 * Describes why a node was chosen. Compares it with the other nodes first, because the scheduler doesn't always choose
 * the emptiest node.
 */
function explainChoice(info: NodeInfo, task: Task, leaf: DecisionTree, context: SchedulingContext): string {
	const branch = leaf.name === '' ? '' : `spread over ${leaf.name}: `;
	const others = compareWithOthers(info, task, leaf, context);
	if (others.possible === 0) return `${branch}the only node that can take it`;
	const service = task.serviceAnnotations.name || 'its service';
	const own = info.activeTasksOf(task.serviceId);
	const all = info.activeTasks;
	const { avoided } = others;
	const also =
		avoided > 0 ? `, ${avoided === 1 ? 'one node' : `${avoided} nodes`} avoided after ${MAX_FAILURES} failures` : '';
	if (others.withFewerOfService > 0) return `${branch}next in turn (${own} of ${service}, ${all} in all)${also}`;
	const fewest = `${branch}fewest tasks of ${service} (${own})`;
	if (others.level === 0) return fewest + also;
	if (others.levelWithFewer > 0) return `${fewest}, next in turn (${all} in all)${also}`;
	const drawn = others.equal > 0 ? `, drawn from ${others.equal + 1} equal nodes` : '';
	return `${fewest}, fewest in all (${all})${drawn}${also}`;
}

/**
 * Counts the other eligible nodes by how their load compares with the chosen node's. This runs for every task, so it
 * avoids building lists.
 */
function compareWithOthers(
	info: NodeInfo,
	task: Task,
	leaf: DecisionTree,
	{ nowMs, pipeline }: SchedulingContext
): Record<'possible' | 'avoided' | 'withFewerOfService' | 'level' | 'levelWithFewer' | 'equal', number> {
	const counts = { possible: 0, avoided: 0, withFewerOfService: 0, level: 0, levelWithFewer: 0, equal: 0 };
	const own = info.activeTasksOf(task.serviceId);
	for (const other of leaf.nodes) {
		if (other === info || !pipeline.fits(other)) continue;
		counts.possible++;
		if (other.recentFailures(task, nowMs) >= MAX_FAILURES) {
			counts.avoided++;
			continue;
		}
		const ofService = other.activeTasksOf(task.serviceId);
		if (ofService < own) counts.withFewerOfService++;
		if (ofService !== own) continue;
		counts.level++;
		if (other.activeTasks < info.activeTasks) counts.levelWithFewer++;
		if (other.activeTasks === info.activeTasks) counts.equal++;
	}
	return counts;
}
