// Asks the simulation for the answer to a prediction that's made by pointing.
import type { NodeFinding, SchedulerChoice } from '../../trace-events.ts';
import type { ClusterView } from '../../view/cluster.ts';
import type { RequestView } from '../../view/reducers/requests.ts';
import type { Pointing } from '../lesson-types.ts';
import type { Snapshot } from '../snapshot/snapshot.ts';

/**
 * Why a replica has answered or not. 'kept' means that the connection was still open, and 'unknown' that nothing had
 * shown the port's order yet.
 */
export type TurnReason = 'turn' | 'kept' | 'unknown' | 'other' | 'absent';

/** The facts that decided a prediction by pointing. Each list has one entry for each of its choices. */
export type PointedReasons =
	| { at: 'node'; choice: SchedulerChoice; findings: (NodeFinding | null)[]; task?: string }
	| { at: 'replica'; turns: TurnReason[] }
	| { at: 'side'; managers: number[]; of: number };

export interface PointedResult {
	/** The choice that came true, followed by those that could have. Empty if the result isn't one of the choices. */
	came: number[];
	/** Missing on a real swarm, which doesn't say how it decides. */
	reasons?: PointedReasons;
}

export interface Observation {
	view: ClusterView;
	now: Snapshot;
	/** The cluster when the step began. */
	before: Snapshot;
	isInStep: (seq: number) => boolean;
}

/** Returns the result of the step's latest decision, or undefined if there hasn't been one. */
export const pointedResult = (point: Pointing, seen: Observation): PointedResult | undefined =>
	({ node: chosenNode, replica: answeringReplica, side: workingSide })[point.at](point, seen);

function choicesOf({ targets }: Pointing, actual: string, possible: readonly string[]): number[] {
	const indexes = [...new Set([actual, ...possible])].map((name) => targets.findIndex(([own]) => own === name));
	return indexes[0]! < 0 ? [] : indexes.filter((index) => index >= 0);
}

/** Of several tasks that were created together, the scheduler's first counts. */
function chosenNode(point: Pointing, { view, now, before }: Observation): PointedResult | undefined {
	const old = new Set(before.tasks.flatMap(({ id, node }) => (node === '' ? [] : id)));
	const placed = now.tasks.filter(({ id, service, node }) => service === point.service && node !== '' && !old.has(id));
	const seqOf = (id: string): number => view.placements.get(id)?.seq ?? 0;
	const [task] = placed.toSorted((a, b) => b.created - a.created || seqOf(a.id) - seqOf(b.id));
	if (!task) return undefined;
	const choice = view.placements.get(task.id)?.choice;
	if (!choice) return { came: choicesOf(point, task.node, []) };
	const own = choice.nodes.find(({ nodeId }) => nodeId === choice.nodeId)!;
	const isEqual = ({ refusal, failures, group, ofService, inAll }: NodeFinding): boolean =>
		!refusal && failures === 0 && group === own.group && ofService === own.ofService && inAll === own.inAll;
	const tied = choice.kind === 'random' ? choice.nodes.filter(isEqual) : [];
	const machineOf = ({ nodeId }: NodeFinding): string => view.machineOfNode(nodeId);
	const findings = point.targets.map(([name]) => choice.nodes.findLast((one) => machineOf(one) === name) ?? null);
	return {
		came: choicesOf(point, task.node, tied.map(machineOf)),
		reasons: { at: 'node', choice, findings, task: task.name }
	};
}

/** A port's order is random, so any replica is possible that the learner hasn't yet seen take its turn there. */
function answeringReplica(point: Pointing, { view, now, isInStep }: Observation): PointedResult | undefined {
	const isAnswered = ({ stage, service, seqs }: RequestView): boolean =>
		stage === 'answered' && service === point.service && isInStep(seqs[0]!);
	const request = view.requests.findLast(isAnswered);
	if (!request) return undefined;
	const { n, to, port, order, taskId, isKept } = request;
	const earlier = view.requests.filter(
		(one) => one.n < n && one.to === to && one.port === port && one.order.join() === order.join()
	);
	const hasVisitors = [...view.visitors.values()].some(({ everyMs }) => everyMs > 0);
	const seen = new Set(hasVisitors ? [] : earlier.map((one) => one.taskId));
	const open = isKept || seen.has(taskId) ? [] : order.filter((id) => !seen.has(id));
	const nameOf = (id: string): string => now.tasks.find((task) => task.id === id)?.name ?? '';
	const [possible, listed] = [open.map(nameOf), order.map(nameOf)];
	const turns = point.targets.map(([name = '']): TurnReason => {
		if (name === request.task) return isKept ? 'kept' : 'turn';
		return possible.includes(name) ? 'unknown' : listed.includes(name) ? 'other' : 'absent';
	});
	return { came: choicesOf(point, request.task, possible), reasons: { at: 'replica', turns } };
}

/** A split is decided once the only leader is on a side with a majority, or no side has one and no leader is left. */
function workingSide({ targets }: Pointing, { view, now }: Observation): PointedResult | undefined {
	const { partition } = view;
	if (partition.length === 0) return undefined;
	const all = view.managers();
	const running = all.filter((name) => now.machines[name]?.up && view.rafts.get(name)?.role !== 'stopped');
	const sideOf = (name: string): number => partition.findIndex((side) => side.includes(name));
	const countOn = (side: number): number => running.filter((name) => sideOf(name) === side).length;
	const winner = running.map(sideOf).find((side) => countOn(side) > all.length / 2);
	const leaders = running.filter((name) => view.rafts.get(name)?.role === 'leader');
	if (leaders.some((name) => sideOf(name) !== winner) || (winner !== undefined && leaders.length === 0))
		return undefined;
	const sides = targets.map(([first]) => (first === undefined ? undefined : sideOf(first)));
	const isAsAsked =
		new Set(sides).size === sides.length &&
		targets.every((names, i) => names.every((name) => sideOf(name) === sides[i]));
	if (!isAsAsked) return { came: [] };
	const managers = sides.map((side) => (side === undefined ? 0 : countOn(side)));
	return {
		came: sides.includes(winner) ? [sides.indexOf(winner)] : [],
		reasons: { at: 'side', managers, of: all.length }
	};
}
