import type { ClusterView } from './cluster.ts';
import { conditionOf, type MachineMark, type ShapeOf } from './machine-mark.ts';
import { raftView } from './raft/raft.ts';
import { replicasView } from './replicas/replicas.ts';

/** A summary of a cluster's state, for comparing two clusters. */
export interface ClusterFacts {
	/** The simulated visitors' requests to each site, in all lesson steps, because branches can end in different ones. */
	visitors: { site: string; failed: number; total: number }[];
	/** The leader's machine, or '' if there's no leader. */
	leader: string;
	term: number;
	managers: { reachable: number; of: number };
	/** True if the swarm has a leader and a quorum, so it can accept changes. */
	canChange: boolean;
	/** Nodes that aren't ready or whose machines are down, even if no manager has detected it yet. */
	troubled: { name: string; state: string; condition: MachineMark['condition'] }[];
	/** The machines on each side of a network partition. Empty if there's no partition. */
	sides: string[][];
	services: { name: string; running: number; wanted: number; image: string }[];
	/** Published ports of all services, ascending. */
	ports: number[];
	/** Index of the last committed entry in the managers' log. */
	committed: number;
	/** The last command other than `undo`, joined into one line. */
	lastCommand: string;
}

export function factsOf(view: ClusterView, shapeOf: ShapeOf): ClusterFacts {
	const raft = raftView(view, shapeOf);
	const { services } = replicasView(view, shapeOf);
	const nodes = [...(view.bestStore()?.nodes.values() ?? [])];
	return {
		visitors: [...view.visitors.values()].map(({ site, tally: { served, failed } }) => ({
			site,
			failed,
			total: served + failed
		})),
		leader: raft.leader,
		term: raft.term,
		managers: { reachable: raft.quorum.reachable, of: raft.quorum.of },
		canChange: raft.quorum.holds && raft.leader !== '',
		troubled: nodes
			.map(({ hostname, state }) => ({ name: hostname, state, condition: conditionOf(view, hostname) }))
			.filter(({ state, condition }) => state !== 'ready' || condition !== 'up'),
		sides: raft.partition?.sides.map(({ machines }) => machines) ?? [],
		services: services.map(({ name, running, wanted, image }) => ({ name, running, wanted, image })),
		ports: [...new Set(services.flatMap(({ ports }) => ports.map(({ published }) => published)))].sort((a, b) => a - b),
		committed: Math.max(0, ...raft.managers.map(({ commit }) => commit)),
		lastCommand: view.commands.findLast(({ line }) => line !== 'undo')?.line.replace(/(?:(?<!\s)\s+)?\\\s+/g, ' ') ?? ''
	};
}

/**
 * Scores how different two clusters would look to their users. Returns 0 if they only differ in details such as the
 * Raft term.
 */
export function distance(one: ClusterFacts, other: ClusterFacts): number {
	const differs = (part: (facts: ClusterFacts) => unknown): number =>
		Number(JSON.stringify(part(one)) !== JSON.stringify(part(other)));
	const running = ({ services }: ClusterFacts): number => services.reduce((sum, { running }) => sum + running, 0);
	const gap = Math.abs(running(one) - running(other)) / Math.max(1, running(one), running(other));
	return (
		4 * differs(({ canChange }) => canChange) +
		differs(({ services }) => services) +
		differs(({ troubled }) => troubled) +
		differs(({ sides }) => sides) +
		differs(({ leader }) => leader) +
		differs(({ ports }) => ports) +
		gap
	);
}
