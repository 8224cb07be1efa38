// Facts about what services are doing: their replicas, tasks, updates and ports.
import { listeningPorts } from '../../snapshot/open-ports.ts';
import type { ServiceFacts } from '../../snapshot/snapshot.ts';
import type { GoalAttempt } from '../attempt.ts';
import type { Want } from '../false-parts.ts';
import type { GoalFact, ObjectKind } from '../goal-fact.ts';
import { leaderFact, machineFact } from './machines.ts';
import { repairOf, settingFact, type ListSetting, type ScalarSetting } from './settings.ts';
import { changedAt, countFor, isMet, mayTellResult, needing, textFor, valueAt } from './wants.ts';

export const serviceIn = ({ now }: GoalAttempt, name: string): ServiceFacts | undefined =>
	valueAt(now.services, [name]) as ServiceFacts | undefined;

/** Matches the error of a task whose image can't be pulled, in all versions of Docker. */
const NO_IMAGE = /No such image|failed to resolve reference|pull access denied/;

export function absent({ now, before }: GoalAttempt, object: ObjectKind, name: string): GoalFact {
	const [all, old] = [now, before].map((snapshot) => {
		const objects = snapshot[`${object}s`];
		return Array.isArray(objects) ? objects : Object.keys(objects);
	});
	const inStack = all!.find((one) => one.endsWith(`_${name}`) && !old!.includes(one));
	return { kind: 'absent', object, name, ...(inStack && { inStack }) };
}

/** Says why a service hasn't settled. Returns undefined if all its replicas are running with its present settings. */
export function unsettled(attempt: GoalAttempt, name: string): GoalFact | undefined {
	const { now } = attempt;
	const service = serviceIn(attempt, name);
	if (!service) return absent(attempt, 'service', name);
	const { update, running, desired, outdated, mode } = service;
	if (update.endsWith('paused')) return { kind: 'update', service: name, is: 'paused' };
	const isUpdating = update === 'updating' || update === 'rollback_started' || outdated > 0;
	if ((running >= desired && !isUpdating) || mode.endsWith('job')) return undefined;
	if (!now.swarm.quorum) return leaderFact(attempt);
	const tasks = now.tasks.filter((task) => task.service === name);
	const live = tasks.filter((task) => task.desired === 'running' || task.desired === 'ready');
	const trouble = (are: (GoalFact & { kind: 'tasks' })['are']): GoalFact => ({ kind: 'tasks', service: name, are });
	if (live.some(({ state, error }) => state === 'pending' && error !== '')) return trouble('unplaced');
	// The learner's last change may have been the repair, so older tasks say nothing about it.
	const recent = tasks.filter(({ created }) => created >= changedAt(attempt));
	const rejected = recent.findLast(({ state }) => state === 'rejected');
	if (rejected) {
		const lacksImage = attempt.secrecy === 'shown' && NO_IMAGE.test(rejected.error);
		const repair = repairOf(attempt, name, { by: 'option', text: 'docker service update --image' });
		return lacksImage && service.stack === ''
			? { kind: 'noImage', service: name, image: service.image, ...repair }
			: trouble('rejected');
	}
	const ended = recent.filter(({ state }) => state === 'failed' || state === 'complete').map((task) => task.name);
	if (new Set(ended).size < ended.length) return trouble('stopping');
	const mayGiveUp = service.restart !== 'any' || !!service.maxAttempts;
	if (mayGiveUp && live.length < desired && tasks.some(({ state }) => state === 'failed' || state === 'complete'))
		return trouble('notRestarted');
	const lost = live.find(({ node }) => now.machines[node]?.up === false && now.nodes[node]?.state === 'ready');
	if (lost) return { kind: 'waiting', on: 'noticing', name: lost.node };
	return { kind: 'waiting', on: isUpdating ? 'replacing' : 'starting', name };
}

/** Explains a goal's number of replicas: either the learner has asked for another one, or the tasks aren't there. */
export function replicasFact(attempt: GoalAttempt, name: string, want: Want | undefined): GoalFact | undefined {
	const service = serviceIn(attempt, name);
	if (!service || !want || isMet(service.desired, want)) return unsettled(attempt, name);
	const needs = countFor(want);
	const isScalable = service.mode === 'replicated' && needs?.bound === 'exactly';
	return {
		kind: 'replicas',
		service: name,
		has: service.desired,
		...needing(mayTellResult(attempt), needs),
		...(isScalable && repairOf(attempt, name, { by: 'command', text: `docker service scale ${name}=${needs.value}` }))
	};
}

export function placementFact(attempt: GoalAttempt, name: string, node: string, want: Want | undefined): GoalFact {
	const has = serviceIn(attempt, name)?.on[node] ?? 0;
	const needs = needing(mayTellResult(attempt), countFor(want));
	return unsettled(attempt, name) ?? { kind: 'placement', service: name, node, has, ...needs };
}

/** Explains why a service's tasks haven't all been replaced in this step. */
export function updateFact(attempt: GoalAttempt, service: string): GoalFact {
	if (serviceIn(attempt, service)?.update.startsWith('rollback')) return { kind: 'update', service, is: 'rolledBack' };
	const isNew = serviceIn(attempt, service)?.id !== attempt.before.services[service]?.id;
	return unsettled(attempt, service) ?? { kind: 'update', service, is: isNew ? 'recreated' : 'missing' };
}

/** Explains why nothing answers at a published port, on the given machine or on any. */
export function portFact(attempt: GoalAttempt, port: number, machine?: string): GoalFact | undefined {
	const { services, nodes, machines } = attempt.now;
	const name = Object.keys(services).find((one) => services[one]!.ports.includes(port));
	if (name === undefined) return { kind: 'unpublished', port };
	if (services[name]!.desired === 0) return { kind: 'replicas', service: name, has: 0 };
	const silent = Object.keys(nodes).filter((node) => !machines[node]?.ports.includes(port));
	const where = silent.length < Object.keys(nodes).length ? (machine ?? silent[0]) : undefined;
	const trouble = unsettled(attempt, name) ?? (where === undefined ? undefined : machineFact(attempt, where));
	// An app that listens on no port at all hasn't shown yet that this one is wrong.
	const isStarting = attempt.now.tasks.some(({ id, service, running }) => {
		const container = attempt.view.bestStore()?.tasks.get(id)?.containerId ?? '';
		return service === name && running && !listeningPorts(attempt.view).has(container);
	});
	const target = services[name]!.targets[port]!;
	return trouble ?? { kind: 'silentPort', service: name, port, target, isStarting, ...(where && { machine: where }) };
}

type Explain = (attempt: GoalAttempt, name: string, want: Want | undefined, key?: string) => GoalFact | undefined;
type Setting = ScalarSetting | ListSetting | 'reserved' | 'limit' | 'publish' | 'targets';
type Wordless = 'id' | 'digest' | 'args' | 'labels' | 'logOptions' | 'fewest' | 'mostDown' | 'failed';

/** A service's fields that aren't in the tables of `settings.ts`. The compiler reports one that has no row anywhere. */
const FIELDS: Readonly<Record<Exclude<keyof ServiceFacts, Setting | Wordless>, Explain>> = {
	desired: replicasFact,
	// A goal that's content with fewer containers may be about a crash rather than about scaling.
	running: (attempt, name, want) => (want?.op.startsWith('<') ? undefined : replicasFact(attempt, name, want)),
	on: (attempt, name, want, node) => (node ? placementFact(attempt, name, node, want) : unsettled(attempt, name)),
	outdated: unsettled,
	pending: unsettled,
	update: (attempt, name, want) => (textFor(want) === 'completed' ? updateFact : unsettled)(attempt, name),
	stack: (_, name, want) => (want?.op === '!=' && want.value ? { kind: 'present', object: 'service', name } : undefined)
};

/** Explains a false test of `services.NAME`, or of one of its fields. */
export function serviceFact(attempt: GoalAttempt, [name = '', ...keys]: string[], want?: Want): GoalFact | undefined {
	if (!serviceIn(attempt, name)) return absent(attempt, 'service', name);
	const explain = valueAt(FIELDS, [keys[0] ?? '']) as Explain | undefined;
	return explain ? explain(attempt, name, want, keys[1]) : settingFact(attempt, name, keys, want);
}
