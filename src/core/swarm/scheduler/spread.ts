import type { Rng } from '../../sim/rng.ts';
import type { NodeFinding, SchedulerChoice } from '../../trace-events.ts';
import type { Task, Timestamp } from '../objects.ts';
import { explainChoice, findingOf } from './findings.ts';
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
	choice: SchedulerChoice;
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
 * @returns the placed tasks and the remaining tasks with what was found on the nodes. `pipeline.explain()` sums that up
 */
export function scheduleTaskGroup(
	group: readonly Task[],
	context: SchedulingContext
): { placed: SchedulingDecision[]; left: Task[]; findings: readonly NodeFinding[] } {
	const { pipeline, rng, nowMs } = context;
	const waiting = rng.shuffle(group);
	const first = waiting[0];
	if (!first) return { placed: [], left: [], findings: [] };
	const placed: SchedulingDecision[] = [];
	const less = (a: NodeInfo, b: NodeInfo): boolean => isBetter(a, b, first, nowMs);
	const passes = (info: NodeInfo): boolean => pipeline.process(info);
	pipeline.setTask(first);
	const tree = buildTree(first, rng.shuffle(context.nodes), group.length, passes, less);
	let findings = context.nodes.map((info) => findingOf(info, first, pipeline, nowMs));
	const placeOn = (info: NodeInfo, old: Task, leaf: DecisionTree): void => {
		const reason = explainChoice(findings[context.nodes.indexOf(info)]!, findings, old, leaf.name);
		const task = assigned(old, info, context);
		info.addTask(task);
		pipeline.volumes.reserve(task);
		placed.push({ old, task, info, ...reason });
		// Decisions share the findings that haven't changed. Only a cluster volume affects other nodes than the chosen one.
		findings = context.nodes.map((other, i) =>
			other === info || task.volumes ? findingOf(other, first, pipeline, nowMs) : findings[i]!
		);
	};
	const place = (leaf: DecisionTree, n: number): number => {
		const nodes = orderedNodes(leaf, passes, less);
		const before = placed.length;
		scheduleOnNodes(n, waiting, nodes, { less, passes, place: (info, task) => placeOn(info, task, leaf) });
		return placed.length - before;
	};
	scheduleOnSubtree(tree, group.length, place, (branches) => rng.shuffle(branches));
	return { placed, left: waiting, findings };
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
	context: {
		less(a: NodeInfo, b: NodeInfo): boolean;
		passes(info: NodeInfo): boolean;
		place(info: NodeInfo, task: Task): void;
	}
): void {
	if (nodes.length === 0) return;
	const refused = new Set<number>();
	let at = 0;
	for (let count = 1; count <= n; count++) {
		const old = waiting.shift();
		if (!old) return;
		const info = nodes[at % nodes.length]!;
		context.place(info, old);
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
