// Claims about services and tasks. A task counts as running once it has reported so, and until its container ends.
import { isDeepStrictEqual } from 'node:util';
import { taskOf } from '../../../src/core/engine/containers/record.ts';
import type { Task } from '../../../src/core/swarm/objects.ts';
import { claim, isSameSet, namesIn, type Claim, type Verdict } from './claim.ts';
import type { Reality } from './reality.ts';

const wantedOf = (real: Reality, service: string): number | undefined =>
	real.service(service)?.spec.replicated?.replicas;

function isCount(real: Reality, service: string, running: string | number, wanted: string | number): Verdict {
	if (!real.service(service)) return service === '' ? undefined : false;
	return real.replicas(service).length === Number(running) && (wantedOf(real, service) ?? +wanted) === Number(wanted);
}

const listedOf = (real: Reality, service: string): number =>
	real.tasks(service).filter(({ status, desiredState }) => status.state === 'RUNNING' && desiredState === 'RUNNING')
		.length;

/** The tasks that were running at their last report, wanted or not, without those on nodes that are Down. */
const reportedOf = (real: Reality, service: string): Task[] =>
	real
		.tasks(service)
		.filter(
			({ status, nodeId }) => status.state === 'RUNNING' && real.store!.get('node', nodeId!)?.status.state !== 'DOWN'
		);

const hasStaleReport = (real: Reality, service: string): boolean =>
	reportedOf(real, service).some(({ id }) => !real.runsOn(id));

const isPlaced = (real: Reality, service: string, where: string): boolean =>
	where.endsWith(' nodes') ||
	isSameSet(
		namesIn(where),
		real.replicas(service).map(({ id }) => real.runsOn(id)!)
	);

/** Checks the words for a task's state. */
function isInState(real: Reality, task: Task | undefined, words: string): Verdict {
	if (!task) return undefined;
	const runs = real.runsOn(task.id) !== undefined;
	const { state, container } = task.status;
	const [, code] = /^exit (\d+)/.exec(words) ?? [];
	if (code) return !runs && container?.exitCode === Number(code);
	if (/^(started |running|Running|healthy|still running|old copy)/.test(words)) return runs;
	if (/^(not running|stopped|finished|Failed|Rejected|rejected|Shutdown)/.test(words)) return !runs;
	if (/^pending/i.test(words)) return !runs && ['NEW', 'PENDING'].includes(state);
	if (/^stopping/i.test(words)) return task.desiredState !== 'RUNNING';
	if (/^(node down|lost)/.test(words)) return real.store?.get('node', task.nodeId!)?.status.state !== 'READY';
	if (/^(starts in|ready|waiting)/i.test(words)) return state === 'READY';
	return state === words.split(',')[0]!.toUpperCase() || undefined;
}

function isTaskAt(real: Reality, id: string, machine: string, words: string): Verdict {
	const task = real.store?.get('task', id);
	return task && (machine === '' || real.machineOf(task) === machine) && isInState(real, task, words);
}

/** Tasks of one version look alike. There are only two looks, so those of different versions may, too. */
function isPainted(real: Reality, ids: readonly string[], isAlike: boolean): Verdict {
	const [one, other] = ids.map((id) => real.store?.get('task', id));
	if (!one || !other) return undefined;
	if (!isDeepStrictEqual(one.spec, other.spec)) return isAlike ? undefined : true;
	// New ports also make a new version, but aren't part of a task's spec.
	return one.specVersion?.index === other.specVersion?.index ? isAlike : undefined;
}

function hasWantedVersion(real: Reality, id: string): Verdict {
	const task = real.store?.get('task', id);
	const service = real.store?.get('service', task?.serviceId ?? '');
	if (!task || !service) return undefined;
	const isSame = (change: object): boolean =>
		isDeepStrictEqual({ ...task.spec, ...change }, { ...service.spec.task, ...change }) &&
		isDeepStrictEqual(task.endpoint?.spec?.ports ?? [], service.spec.endpoint?.ports ?? []);
	// Swarm keeps a task whose node meets the new constraints, so those alone make no other version.
	if (!isSame({}) && isSame({ placement: undefined })) return undefined;
	// The store has also given the service's new ports to some tasks that it has replaced for them.
	const isReplaced = task.desiredState === 'SHUTDOWN' && task.specVersion?.index !== service.specVersion?.index;
	if (isReplaced && isSame({})) return undefined;
	return isSame({});
}

/** Checks "old settings" and the like. During a rollback, it's the old version that the service wants. */
function isVersion(real: Reality, id: string, age: string, what: string): Verdict {
	const task = real.store?.get('task', id);
	const service = real.store?.get('service', task?.serviceId ?? '');
	if (!task || !service) return undefined;
	const isWanted = hasWantedVersion(real, id);
	if (isWanted === undefined) return undefined;
	const isRollback = service.updateStatus?.state?.startsWith('ROLLBACK') ?? false;
	const [own, wanted] = [task.spec, service.spec.task].map(({ container }) => container!.image);
	// An image can also be old because its tag has moved on, and only the engine knows that.
	if (what === 'image' && own === wanted && (age === 'old') !== isRollback) return undefined;
	const isSameName = own!.split('@')[0] === wanted!.split('@')[0];
	return (isSameName || what === 'image') && isWanted === ((age === 'old') === isRollback);
}

/** Checks the number of running tasks that have the wanted version. Those with other constraints may count or not. */
function isUpdatedCount(real: Reality, service: string, count: number): boolean {
	const verdicts = real
		.tasks(service)
		.filter(({ status, desiredState }) => status.state === 'RUNNING' && desiredState === 'RUNNING')
		.map(({ id }) => hasWantedVersion(real, id));
	return count >= verdicts.filter(Boolean).length && count <= verdicts.filter((one) => one !== false).length;
}

const UPDATE_STATES: Record<string, string> = {
	Updating: 'UPDATING',
	'Update paused because a new task failed': 'PAUSED',
	'Update completed': 'COMPLETED',
	'Rolling back on request': 'ROLLBACK_STARTED',
	'Update failed, rolling back': 'ROLLBACK_STARTED',
	'Rolled back on request': 'ROLLBACK_COMPLETED',
	'Update failed and was rolled back': 'ROLLBACK_COMPLETED'
};
const updateOf = (real: Reality, service: string): string | undefined => real.service(service)?.updateStatus?.state;

const hasConstraint = (real: Reality, service: string, wanted: string): boolean =>
	real.service(service)?.spec.task.placement?.constraints?.some((one) => one.replaceAll(' ', '') === wanted) ?? false;

/** Returns true if a service may only run on one machine, or in one role. There are two roles, so it can exclude the other. */
const isOnlyOn = (real: Reality, service: string, name: string, isRole: boolean): boolean =>
	isRole
		? hasConstraint(real, service, `node.role==${name}`) ||
			hasConstraint(real, service, `node.role!=${name === 'worker' ? 'manager' : 'worker'}`)
		: hasConstraint(real, service, `node.hostname==${name}`);

export const TASK_CLAIMS: Claim[] = [
	claim('count', /^(\S+), (\d+) of (\d+) running/, (real, [name, n, of]) => isCount(real, name, n, of)),
	claim('count', /^(?:global, )?(\d+) of (\d+)(?: running|, pending)?$/, (real, [n, of], at) =>
		at.isReported ? listedOf(real, at.service) === Number(n) : isCount(real, at.service, n, of)
	),
	claim('count', /^Services: (\S+?)\|[^|]*\|(\d+) of (\d+) running/, (real, [name, n, of]) =>
		isCount(real, name, n, of)
	),
	claim(
		'count',
		/^(?:The only replica|The new copy|(Both) replicas|All (\d+) replicas) of (\S+) (?:is|are) running on (.+)$/,
		(real, [both, all, name, where], { text }) => {
			const copies = real.tasks(`${name}.1`).filter(({ id }) => real.runsOn(id) !== undefined);
			if (text.startsWith('The new copy') && copies.length < 2) return false;
			const wanted = Number(all || (both ? 2 : 1));
			return wantedOf(real, name) === wanted && real.replicas(name).length >= wanted && isPlaced(real, name, where);
		}
	),
	claim('count', /^(\d+) of the (\d+) replicas of (\S+) (?:is|are) running on (.+)$/, (real, [n, of, name, where]) => {
		return isCount(real, name, n, of) && isPlaced(real, name, where);
	}),
	claim(
		'count',
		/^(?:The only replica of (\S+) isn't|(?:Neither replica|None of the \d+ replicas) of (\S+) (?:is|are)) running$/,
		(real, [a, b]) => {
			return real.replicas(a || b).length === 0;
		}
	),
	claim('count', /^([^\s.]+) is running on (\w+)$/, (real, [name, machine], at) =>
		at.isLine ? real.tasks(name).some(({ id }) => real.runsOn(id) === machine) : undefined
	),
	claim('count', /^(\S+) is scaled to zero$/, (real, [name]) => wantedOf(real, name) === 0),
	claim('count', /^([^\s.]+) is running on (.+)$/, (real, [name, where]) => isPlaced(real, name, where)),
	claim('count', /^(\S+): (?:Lost .*, )?(\d+) tasks? (?:is|are) running/, (real, [name, n]) => {
		const all = real.machines.flatMap((machine) => real.containers(machine));
		const id = real.service(name)?.id;
		const own = all.filter(({ config }) => config.Labels?.['com.docker.swarm.service.id'] === id);
		// A container that waits for its first health check is still starting in `docker service ps`.
		const starting = own.filter((one) => real.store?.get('task', taskOf(one))?.status.state === 'STARTING');
		return Number(n) <= own.length && Number(n) >= own.length - starting.length;
	}),
	claim('task', /^(\S+\.\w+) is running on (\w+)$/, (real, [name, machine]) =>
		real.tasks(name).some(({ id }) => real.runsOn(id) === machine)
	),
	claim('task', /^(\S+) is (?:waiting for a node|pending|still pending because .*)$/, (real, [name]) =>
		real.tasks(name).some((task) => isInState(real, task, 'pending'))
	),
	claim('task', /^(\S+) is (?:waiting to start|starting) on (\w+)$/, (real, [name, machine]) =>
		real
			.tasks(name)
			.some(
				(task) =>
					real.machineOf(task) === machine &&
					/ED$|ING$|READY/.test(task.status.state) &&
					!['RUNNING', 'FAILED', 'REJECTED'].includes(task.status.state)
			)
	),
	claim('task', /^(\S+) is running twice: an old copy is still running on (\w+)/, (real, [name, machine]) => {
		const places = real.tasks(name).flatMap(({ id }) => real.runsOn(id) ?? []);
		return places.length > 1 && places.includes(machine);
	}),
	// The table's state is the one in `docker service ps`, and its last column corrects it.
	claim('task', /^Tasks: [^|]+\|(\w*)\|(\w+)[^|]*\|(\w+)\|[^|]*\|(.*)$/, (real, [machine, state, desired, why], at) => {
		const task = real.store?.get('task', at.task);
		if (!task) return state === 'Missing' ? undefined : false;
		const isListed = task.status.state === state.toUpperCase() && task.desiredState === desired.toUpperCase();
		const runs = real.runsOn(task.id) !== undefined;
		if (!isListed || real.machineOf(task) !== machine) return false;
		return why.includes('still running') ? runs : !why.includes("container isn't running") || !runs;
	}),
	claim('task', /^([\da-f]{12})$/, (real, [id], { task }) =>
		real.store?.get('task', task)?.status.container?.containerId.startsWith(id)
	),
	claim('task', /^\S+(?: \(\w+\))?, (\w+), ([A-Z]\w+)/, (real, [machine, state], at) =>
		isTaskAt(real, at.task, machine, state)
	),
	claim('task', /^[\w.-]+(?: [^,:]*?)??(?: on (\w+))?, (.+)$/, (real, [machine, words], at) =>
		isTaskAt(real, at.task, machine, words)
	),
	claim(
		'task',
		/^(running|healthy|stopp\w+|pending|lost|ready|waiting|rejected|exit \d+|old copy.*|still running)$/,
		(real, [words], at) => isTaskAt(real, at.task, '', words)
	),
	claim('task', /^no node fits/, (real, _, { service }) =>
		service ? real.tasks(service).some(({ status }) => status.state === 'PENDING') : undefined
	),
	claim('rule', /^Rules for (\S+): only on (\w+?)(s?)(?:,|$)/, (real, [service, name, isRole]) =>
		isOnlyOn(real, service, name, isRole === 's')
	),
	claim('rule', /^only on (\w+?)(s?)$/, (real, [name, isRole], { service }) => {
		return service ? isOnlyOn(real, service, name, isRole === 's') : undefined;
	}),
	claim('rule', /^only where (\S+)=(\S+)$/, (real, [key, value], { service }) => {
		return service ? hasConstraint(real, service, `node.labels.${key}==${value}`) : undefined;
	}),
	claim('rule', /^The (\S+) stack has the services? (.+)$/, ({ store }, [stack, names]) => {
		const all = store!.all('service').map(({ spec }) => spec.annotations);
		const own = all.filter(({ labels }) => labels?.['com.docker.stack.namespace'] === stack).map(({ name }) => name);
		return isSameSet(own, namesIn(names));
	}),
	claim('update', new RegExp(`^(\\S+): (${Object.keys(UPDATE_STATES).join('|')})$`), (real, [name, words]) => {
		const state = updateOf(real, name);
		// Scaling clears a service's update status, but the chart still shows the update that has ended.
		return state === undefined && UPDATE_STATES[words]!.endsWith('COMPLETED')
			? undefined
			: state === UPDATE_STATES[words];
	}),
	claim('update', /^(\S+) is being (updated|rolled back)/, (real, [name, what]) => {
		return updateOf(real, name) === (what === 'updated' ? 'UPDATING' : 'ROLLBACK_STARTED');
	}),
	claim(
		'task',
		/^(?:Tasks over time: \S+\|(?:[^|]* )?|\S+ (?:\S+ )*?)on (\w+)(?:\||: )\d+:\d/,
		(real, [machine], at) => {
			const task = real.store?.get('task', at.task);
			// The chart remembers a node that has been removed from the store.
			const known = real.events('node.state').filter(({ node }) => node.id === task?.nodeId);
			return task && known.some(({ node }) => node.hostname === machine);
		}
	),
	claim('colour', /^\(a bar (like|unlike) that of task (\S+)\)$/, (real, [how, other], at) =>
		isPainted(real, [at.task, other], how === 'like')
	),
	claim('version', /^(old|new) (settings|image)$/, (real, [age, what], { task }) => isVersion(real, task, age, what)),
	claim('update', /^(?:updating to .+|rolling back)$/, (real, _, { service, text }) =>
		service ? updateOf(real, service) === (text === 'rolling back' ? 'ROLLBACK_STARTED' : 'UPDATING') : undefined
	),
	claim('update', /^So far, (none|\d+) of the (\d+) (\S+) tasks ha(?:s|ve) been/, (real, [n, of, name]) => {
		return isUpdatedCount(real, name, Number(n) || 0) && (wantedOf(real, name) ?? +of) === +of;
	}),
	claim('update', /^The only (\S+) task has(n't)? been (?:updated|rolled back)/, (real, [name, not]) => {
		return isUpdatedCount(real, name, not ? 0 : 1);
	}),
	claim(
		'update',
		/^The update of (\S+)(?: to \S+)? (?:is|was) paused$/,
		(real, [name]) => updateOf(real, name) === 'PAUSED'
	),
	claim('count', /^The managers still list (\d+) of (\d+) as running$/, (real, [n, of]) =>
		real.store!.all('service').some(({ spec }) => {
			const { name } = spec.annotations;
			return (
				reportedOf(real, name).length === +n && (wantedOf(real, name) ?? +of) === +of && hasStaleReport(real, name)
			);
		})
	),
	claim('count', /^at the last report$/, (real, _, { service }) =>
		service ? hasStaleReport(real, service) || real.leaders.every((name) => !real.reachesMajority(name)) : undefined
	),
	claim('count', /^(\S+) isn't running on any node$/, (real, [name]) => real.replicas(name).length === 0),
	claim('count', /^(\S+): (\d+) tasks? (?:is|are) ready$/, (real, [name, n]) => {
		return Number(n) <= real.tasks(name).filter(({ id }) => real.runsOn(id)).length;
	}),
	claim('task', /^\S+(?: \(\w+\))?, (\w+), Unknown$/, (real, [machine], at) => {
		const task = real.store?.get('task', at.task);
		return task && real.machineOf(task) === machine && real.runsOn(task.id) === undefined;
	}),
	claim('task', /^(\w+) is preparing to run (\S+)$/, (real, [machine, name]) =>
		real.tasks(name).some((task) => real.machineOf(task) === machine && task.status.state === 'PREPARING')
	),
	claim('rule', /^Rules for (\S+): only where (\S+)=([^\s,]+)/, (real, [service, key, value]) =>
		hasConstraint(real, service, `node.labels.${key}==${value}`)
	),
	claim('rule', /^Not in a stack$/, ({ store }) =>
		store!.all('service').some(({ spec }) => !spec.annotations.labels?.['com.docker.stack.namespace'])
	),
	claim('task', /^new copy$/, (real, _, at) => {
		const task = real.store?.get('task', at.task);
		return (
			task && real.tasks(at.service).some(({ id, slot }) => slot === task.slot && id !== task.id && real.runsOn(id))
		);
	}),
	claim('task', /^No such image$/, (real, _, at) => real.store?.get('task', at.task)?.status.err?.includes(at.text))
];
