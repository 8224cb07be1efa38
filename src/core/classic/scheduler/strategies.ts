import { SwarmError } from '../error.ts';
import type { Rng } from '../../sim/rng.ts';
import type { SchedulerNode, Requirements } from './node.ts';

export interface Ranked {
	node: SchedulerNode;
	/** The node's score, or undefined for the `random` strategy. */
	weight: number | undefined;
}

/**
 * Ranks nodes, best first.
 * @throws SwarmError if no node has enough resources
 */
export type Strategy = (requirements: Requirements, nodes: readonly SchedulerNode[], rng: Rng) => Ranked[];

/** Source: scheduler/strategy/weighted_node.go. @throws SwarmError */
function weigh(
	requirements: Requirements,
	nodes: readonly SchedulerNode[],
	healthFactor: number
): { node: SchedulerNode; weight: number }[] {
	const weighted = nodes.flatMap((node) => {
		if (node.totalMemory < requirements.memory || node.totalCpus < requirements.cpus) return [];
		const cpu = requirements.cpus > 0 ? Math.trunc(((node.usedCpus + requirements.cpus) * 100) / node.totalCpus) : 100;
		const memory =
			requirements.memory > 0 ? Math.trunc(((node.usedMemory + requirements.memory) * 100) / node.totalMemory) : 100;
		if (cpu > 100 || memory > 100) return [];
		return [{ node, weight: cpu + memory + healthFactor * node.health }];
	});
	if (weighted.length === 0) throw new SwarmError('no resources available to schedule container');
	return weighted;
}

/** Randomizes the order of tied nodes, because the real Swarm iterates over a Go map. */
const shuffled = <T>(rng: Rng, items: readonly T[]): T[] => rng.shuffle(items);

export const STRATEGIES: Readonly<Record<'spread' | 'binpack' | 'binpacking rc1' | 'random' | 'random rc1', Strategy>> =
	{
		spread: (requirements, nodes, rng) =>
			weigh(requirements, shuffled(rng, nodes), -10).sort(
				(a, b) => a.weight - b.weight || a.node.containers.length - b.node.containers.length
			),
		binpack: (requirements, nodes, rng) =>
			weigh(requirements, shuffled(rng, nodes), 10).sort(
				(a, b) => b.weight - a.weight || b.node.containers.length - a.node.containers.length
			),
		// rc1 ignores health and has no tie-breaker, so it picks a random node unless -m or -c is given.
		'binpacking rc1': (requirements, nodes, rng) =>
			weigh(requirements, shuffled(rng, nodes), 0).sort((a, b) => b.weight - a.weight),
		random: (_requirements, nodes, rng) => shuffled(rng, nodes).map((node) => ({ node, weight: undefined })),
		'random rc1': (_requirements, nodes, rng) => {
			if (nodes.length === 0) throw new SwarmError('No nodes running in the cluster');
			return shuffled(rng, nodes).map((node) => ({ node, weight: undefined }));
		}
	};
