// Says how a goal's false part about the cluster stood when its test ended.
import { secrecyOf } from '../puzzle.ts';
import type { GoalFact } from '../explain/goal-fact.ts';
import { goalFact } from '../explain/goal-facts.ts';
import type { Check } from '../lesson-types.ts';
import type { LessonRunner } from '../run/runner.ts';
import type { Snapshot } from '../snapshot/snapshot.ts';
import type { EndState } from './test-report.ts';

/** The facts that only describe. The others tell the learner to wait or to look, but the tested copy is gone. */
const DESCRIPTIONS: readonly GoalFact['kind'][] = [
	'absent',
	'present',
	'container',
	'replicas',
	'occupied',
	'update',
	'setting',
	'settings',
	'item',
	'variable',
	'target',
	'publishMode',
	'sharedNetwork',
	'unpublished',
	'silentPort',
	'machine',
	'availability',
	'firewall',
	'members',
	'swarm'
];

/** @param from the virtual time, in ms, at which the test began */
export function endStateOf(check: Check, runner: LessonRunner, from: number): { state?: EndState } {
	const { lesson, step, view } = runner;
	const { now, before } = runner.snapshots();
	const own = secrecyOf(lesson, step);
	// A step that shows its solution would add a repair, which is no use for a copy.
	const secrecy = own === 'shown' ? 'puzzle' : own;
	const fact = goalFact({
		lesson,
		step,
		check,
		secrecy,
		now,
		before,
		view,
		since: from / 1000
	});
	if (!fact) return {};
	// An incident's settings are its secret, even if a test's deploy has changed them.
	const mayDescribe = own === 'incident' ? fact.kind === 'absent' : DESCRIPTIONS.includes(fact.kind);
	const state = symptomOf(fact, now, own === 'incident');
	return state || mayDescribe ? { state: state ?? { kind: 'fact', fact } } : {};
}

function symptomOf(fact: GoalFact, now: Snapshot, isSecret: boolean): EndState | undefined {
	const running = (service: string): EndState => {
		const { running: has = 0, desired = 0 } = now.services[service] ?? {};
		return has < desired ? { kind: 'running', service, has, desired } : { kind: 'updating', service };
	};
	switch (fact.kind) {
		case 'tasks':
			return running(fact.service);
		case 'update':
			return fact.is === 'paused' ? { kind: 'paused', service: fact.service } : undefined;
		case 'placement':
			return { kind: 'placed', service: fact.service, node: fact.node, has: fact.has };
		case 'machine':
			if (fact.is === 'off') return { kind: 'unready', node: fact.name };
			return isSecret && now.nodes[fact.name]?.state !== 'ready' ? { kind: 'unready', node: fact.name } : undefined;
		case 'swarm':
			return fact.is === 'leaderless' ? { kind: 'leaderless' } : undefined;
		case 'waiting':
			if (fact.on === 'starting' || fact.on === 'replacing') return running(fact.name);
			if (fact.on === 'booting') return { kind: 'unready', node: fact.name };
			// A goal that wants another leader also waits for an election, although the swarm has one.
			return fact.on === 'election' && !now.swarm.quorum ? { kind: 'leaderless' } : undefined;
		default:
			return undefined;
	}
}
