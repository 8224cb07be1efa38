// Turns the false parts of a goal's expression into facts, and orders them by their rules.
import { evaluate, snapshotFor } from '../expressions/evaluate.ts';
import { readsField } from '../expressions/reads.ts';
import { FACT_RULES, type FactRule } from '../guide/ranking.ts';
import type { GoalShape } from '../lesson-types.ts';
import type { GoalAttempt } from './attempt.ts';
import { fileFact } from './facts/files.ts';
import { PROGRAM_FUNCTIONS, programFact, requestFact, visitorsFact } from './facts/looks.ts';
import { clusterFact, leaderFact, machineFact, unready } from './facts/machines.ts';
import {
	absent,
	placementFact,
	portFact,
	replicasFact,
	serviceFact,
	serviceIn,
	unsettled,
	updateFact
} from './facts/services.ts';
import { isKnown, settingFact } from './facts/settings.ts';
import { isChanged } from './facts/wants.ts';
import { falseParts, type FalsePart, type Want } from './false-parts.ts';
import type { GoalFact, ObjectKind } from './goal-fact.ts';

const RULES: Readonly<Partial<Record<GoalFact['kind'], FactRule>>> = {
	...{ file: 'fileContent', key: 'fileContent', text: 'fileContent', waiting: 'waiting' },
	...{ tasks: 'taskTrouble', update: 'taskTrouble', placement: 'taskTrouble' },
	...{ program: 'look', request: 'look', noRequest: 'look', visitorsFailing: 'look' }
};

export function ruleOf(fact: GoalFact): FactRule {
	if (fact.kind === 'file' && fact.is === 'undeployed') return 'undeployedFile';
	return fact.kind === 'silentPort' && fact.isStarting ? 'waiting' : (RULES[fact.kind] ?? 'falsePart');
}

/** Returns undefined if the false parts are about fields that have no words. */
export const goalFact = (attempt: GoalAttempt): GoalFact | undefined => goalFacts(attempt)[0];

/** Returns the facts about all false parts, with the most helpful first. */
export function goalFacts(attempt: GoalAttempt): GoalFact[] {
	const { check, now, before, step } = attempt;
	const counted = snapshotFor(check, now, before);
	const parts = [
		...(check.while === undefined ? [] : falseParts(check.while, (part) => evaluate(part, now, before))),
		...(check.draw ? [] : falseParts(check.that, (part) => evaluate(part, counted, before)))
	];
	const facts = [
		...parts.flatMap(
			(part) => (part.type === 'call' ? callFact(attempt, part) : fieldFact(attempt, part.path, part.want)) ?? []
		),
		...(check.draw ?? []).flatMap((shape) => shapeFact(attempt, shape) ?? [])
	];
	// Whatever the goal asks for, it's too early to judge while the step's services are on their way.
	const services = (check.subject ?? step.subject)?.services.filter((name) => serviceIn(attempt, name)) ?? [];
	const isVague = facts.every((fact) => ruleOf(fact) === 'look');
	const underWay = isVague ? services.flatMap((name) => unsettled(attempt, name) ?? []) : [];
	return FACT_RULES.flatMap((rule) => [...facts, ...underWay].filter((fact) => ruleOf(fact) === rule));
}

const OBJECTS: Readonly<Record<string, ObjectKind>> = {
	services: 'service',
	networks: 'network',
	secrets: 'secret',
	configs: 'config',
	nodes: 'node',
	files: 'file'
};

function fieldFact(
	attempt: GoalAttempt,
	[root = '', ...path]: string[],
	want: Want | undefined
): GoalFact | GoalFact[] | undefined {
	const object = OBJECTS[root];
	if (object && path.length === 0) return objectFact(attempt, object, want);
	switch (root) {
		case 'services': {
			// If the goal also counts pending tasks, its running ones aren't the number of replicas.
			const isPartial = path[1] === 'running' && readsField(attempt.check, `services.${path[0]}.pending`);
			return isPartial && serviceIn(attempt, path[0]!) ? undefined : serviceFact(attempt, path, want);
		}
		case 'machines':
		case 'nodes':
		case 'swarm':
			if (path[1] !== 'ports') return clusterFact(attempt, [root, ...path], want);
			return want?.op === 'has' ? portFact(attempt, Number(want.value), path[0]) : undefined;
		case 'networks':
			return path[0]! in attempt.now.networks ? undefined : absent(attempt, 'network', path[0]!);
		case 'files':
			return fileFact(attempt, path, want);
		case 'requests': {
			const fact = requestFact(attempt);
			if (fact?.kind !== 'request' || attempt.now.machines[fact.via]?.ports.includes(fact.port) !== false) return fact;
			return fact.status ? fact : [portFact(attempt, fact.port, fact.via) ?? [], fact].flat();
		}
		case 'visitors': {
			const fact = visitorsFact(attempt, path[0] === 'at' ? path[1] : undefined);
			const wantsSuccess = path.at(-1) === 'failing' && want?.value === false;
			return wantsSuccess || (fact.kind === 'noTraffic' && want?.value !== false) ? fact : undefined;
		}
		default:
			return undefined;
	}
}

/** Explains a goal that wants an object to exist, or to be gone. */
function objectFact(attempt: GoalAttempt, object: ObjectKind, want: Want | undefined): GoalFact | undefined {
	if (want?.op !== 'has' && want?.op !== 'lacks') return undefined;
	const name = String(want.value);
	if (attempt.secrecy === 'incident' && !isChanged(attempt, [`${object}s`])) return undefined;
	const { active, quorum } = attempt.now.swarm;
	// Without a leader, nothing can be created or removed, and the list may be out of date.
	if (active && !quorum && object !== 'file') return leaderFact(attempt);
	if (want.op === 'has') return absent(attempt, object, name);
	// Docker removes a stack's network a little after its services.
	const isGoing =
		object === 'network' &&
		attempt.now.programs.some(
			(one) =>
				one.name === 'docker stack rm' && one.code === 0 && one.args.some((stack) => name.startsWith(`${stack}_`))
		) &&
		!Object.values(attempt.now.services).some(({ networks }) => networks.includes(name));
	return isGoing ? { kind: 'waiting', on: 'removing', name } : { kind: 'present', object, name };
}

type Explain = (attempt: GoalAttempt, first: string, second: string | undefined) => GoalFact | undefined;

/** The functions that have words, besides those for programs. A row explains a call that should have been true. */
const CALLS: Readonly<Record<string, Explain>> = {
	converged: (attempt, name, count) =>
		replicasFact(attempt, name, { op: count ? '==' : '>', value: Number(count ?? 0) }),
	runningFor: (attempt, name) => replicasFact(attempt, name, { op: '>', value: 0 }),
	updated: updateFact,
	replaced: updateFact,
	rolledBack: (attempt, service) => unsettled(attempt, service) ?? { kind: 'update', service, is: 'notRolledBack' },
	sameService: (attempt, service) =>
		serviceIn(attempt, service) ? { kind: 'update', service, is: 'recreated' } : unsettled(attempt, service),
	running: (attempt, name, image = '') =>
		serviceIn(attempt, name)?.image.includes(image) === false
			? settingFact(attempt, name, ['image'])
			: unsettled(attempt, name),
	tasksOf: unsettled,
	member: machineFact,
	allReady: (attempt) => unready(attempt),
	answers: (attempt, port) => portFact(attempt, Number(port)),
	serves(attempt, name, given) {
		const ports = serviceIn(attempt, name)?.ports ?? [];
		const port = given === undefined ? ports[0] : Number(given);
		if (port !== undefined && ports.includes(port)) return portFact(attempt, port);
		return serviceFact(attempt, [name, 'ports'], port === undefined ? undefined : { op: 'has', value: port });
	},
	servedFor: (attempt, _, site) => visitorsFact(attempt, site)
};

function callFact(attempt: GoalAttempt, { name, args, wanted }: FalsePart & { type: 'call' }): GoalFact | undefined {
	if (args.includes(undefined)) return undefined;
	const [service = '', other] = args.map(String);
	if (name === 'connected') {
		const services: [string, string] = [service, other!];
		const missing = services.find((one) => !serviceIn(attempt, one));
		if (missing !== undefined) return unsettled(attempt, missing);
		return services.some((one) => isKnown(attempt, one, ['networks']))
			? { kind: 'sharedNetwork', services, isShared: !wanted }
			: undefined;
	}
	if (wanted === false) return name === 'rolledBack' ? { kind: 'update', service, is: 'rolledBack' } : undefined;
	return PROGRAM_FUNCTIONS.includes(name) ? programFact(attempt, name, args) : CALLS[name]?.(attempt, service, other);
}

/** Explains a part of a drawn goal. The picture shows its number, so that's no secret. */
function shapeFact(
	attempt: GoalAttempt,
	{ kind, service, node, wanted, orMore, count }: GoalShape
): GoalFact | undefined {
	const has = Number(evaluate(count, attempt.now, attempt.before));
	if (orMore ? has >= wanted : has === wanted) return undefined;
	const want: Want = { op: orMore ? '>=' : '==', value: wanted };
	const open: GoalAttempt = { ...attempt, secrecy: attempt.secrecy === 'shown' ? 'shown' : 'puzzle' };
	if (kind === 'managers') return clusterFact(open, ['swarm', 'managers'], want);
	if (kind === 'tasks') return placementFact(open, service, node, want);
	const isLeaving = !attempt.now.tasks.some((task) => task.node === node && task.running);
	return isLeaving ? { kind: 'waiting', on: 'leaving', name: node } : { kind: 'occupied', node };
}
