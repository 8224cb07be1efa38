// Says whether a puzzle's goal is true, by comparing with the time when it was.
import { recordKept } from '../lesson/incident/keep-tracker.ts';
import type { ServiceFacts, Snapshot } from '../lesson/snapshot/snapshot.ts';
import { stableRunsOf } from '../world/inspect-containers.ts';
import type { PuzzleGoal } from '../world/puzzle.ts';
import type { World } from '../world/world.ts';
import { noteData } from './kept-data.ts';

/** What's wrong with a goal. It only describes the symptom, so it can be shown to whoever solves the puzzle. */
export type Shortfall =
	| { kind: 'gone' | 'otherProgram' | 'stopped' | 'otherData' | 'leaderless' | 'idle' }
	| { kind: 'unpublished' | 'hostMode' | 'silent' | 'otherPage' }
	| { kind: 'running'; has: number }
	/** The swarm has a quorum, but it's a new one without these services. */
	| { kind: 'emptySwarm'; services: string[] }
	/** The goal was true at the end, but not for long enough. */
	| { kind: 'unsteady' };

/** Returns what's wrong now, except for a port's requests, which the caller sends. */
export type GoalCheck = (now: Snapshot) => Shortfall | undefined;

/** Call this at the goal's `workedAt`. `then` is the snapshot of that time. */
export function checkOf(goal: PuzzleGoal, world: World, then: Snapshot): GoalCheck {
	switch (goal.kind) {
		case 'quorum':
			return ({ swarm, services, nodes }) => {
				if (!swarm.quorum) return { kind: 'leaderless' };
				const isSameSwarm = Object.values(nodes).some(({ id }) =>
					Object.values(then.nodes).some((old) => old.id === id)
				);
				const missing = Object.keys(then.services).filter((name) => !services[name]);
				return isSameSwarm || missing.length === 0 ? undefined : { kind: 'emptySwarm', services: missing };
			};
		case 'node':
			return (now) => (takesTasks(now, goal.machine) ? undefined : { kind: 'idle' });
		case 'replicas':
			return serviceCheck(goal.service, goal.count, world, then);
		case 'port': {
			const check = serviceCheck(goal.service, 0, world, then);
			return (now) => check(now) ?? portShortfall(goal.port, now.services[goal.service]!, then.services[goal.service]);
		}
		case 'data': {
			const isInUse = noteData(world, goal.service);
			const check = serviceCheck(goal.service, 0, world, then);
			return (now) => check(now) ?? (isInUse?.() === false ? { kind: 'otherData' } : undefined);
		}
	}
}

export function takesTasks({ nodes, machines }: Snapshot, machine: string): boolean {
	const node = nodes[machine];
	return node?.state === 'ready' && node.availability === 'active' && machines[machine]?.up === true;
}

function portShortfall(port: number, now: ServiceFacts, then: ServiceFacts | undefined): Shortfall | undefined {
	if (!now.ports.includes(port)) return { kind: 'unpublished' };
	// Visitors skip the nodes that don't accept connections, so they wouldn't notice that the routing mesh is gone.
	return then?.publish.includes('ingress') && !now.publish.includes('ingress') ? { kind: 'hostMode' } : undefined;
}

/** @param count the number of replicas that the goal names, or 0 if one is enough */
function serviceCheck(name: string, count: number, world: World, then: Snapshot): GoalCheck {
	const replicas = Math.max(1, count);
	const compare = recordKept({ kind: 'service', name, replicas }, world, then);
	return (now) => {
		const service = now.services[name];
		if (!service) return { kind: 'gone' };
		const has = Math.min(service.running, stableRunsOf(world, name, true).length);
		if (has < replicas) return count > 0 ? { kind: 'running', has } : { kind: 'stopped' };
		return compare?.(now) ? { kind: 'otherProgram' } : undefined;
	};
}
