import type { NodeSummary, ServiceSummary, TaskSummary } from '../../../../src/core/trace-events.ts';
import type { MachineView } from '../../../../src/core/view/reducers/machines.ts';
import type { StoreView } from '../../../../src/core/view/reducers/stores.ts';
import type { World } from '../../../../src/core/world/world.ts';
import type { CreateRule } from './rule.ts';

/**
 * How long a slot may have two running containers in a healthy cluster. The old task needs 2 s to leave load balancing and has a
 * 10 s grace period. The rest allows for status reports and assignments.
 */
const DOUBLE_MAX_MS = 20_000;

/** Time allowed for all nodes to reconnect after a repair. */
const RECOVERY_MS = 60_000;

/** If a node goes Down within this time of registering, the cause can't be a missed heartbeat (see `isForgotten`). */
const FORGOTTEN_MS = 2000;

/** Checks that no slot in a healthy cluster has two running containers for long. */
export const slotsRunOnce: CreateRule = ({ world, findings }) => {
	const doubleSince = new Map<string, number>();
	let leader = '';
	let ledSince = Infinity;
	return {
		see(event) {
			if (event.type !== 'raft.role') return;
			if (event.role === 'leader') [leader, ledSince] = [event.where, event.t];
			else if (event.where === leader) ledSince = Infinity;
		},
		look(calmMs) {
			const { now } = world.sim;
			// Only count time with a leader: elections can fail repeatedly, and nodes get no assignments until one succeeds.
			const ledMs = Math.min(calmMs, now - ledSince);
			const doubles = new Set(doubleSlots(world));
			for (const slot of doubleSince.keys()) if (!doubles.has(slot)) doubleSince.delete(slot);
			let lasting: { slot: string; lastsMs: number } | undefined;
			for (const slot of doubles) {
				const since = doubleSince.get(slot) ?? now;
				doubleSince.set(slot, since);
				const lastsMs = Math.min(now - since, ledMs - RECOVERY_MS);
				if (lastsMs <= DOUBLE_MAX_MS) continue;
				lasting = { slot, lastsMs };
				doubleSince.set(slot, now);
			}
			findings.check(
				'no slot keeps two running containers',
				!lasting,
				() => `${lasting!.slot} has been running twice for ${lasting!.lastsMs / 1000} s`
			);
		}
	};
};

/** Checks that the swarm reaches its desired state once everything has been repaired. */
export const settles: CreateRule = ({ world, findings }) => ({
	end() {
		const problems = [...unmetGoals(world), ...differences(world)];
		findings.check('a repaired cluster gets to where it should be', problems.length === 0, () => problems.join('; '));
		const store = world.view.bestStore();
		for (const node of store?.nodes.values() ?? []) {
			if (node.availability !== 'drain' || node.state !== 'ready') continue;
			// Standalone containers are expected to remain.
			const left = [...store!.tasks.values()].filter(
				(task) => task.nodeId === node.id && task.serviceId !== '' && isAlive(task)
			);
			findings.check(
				'drained nodes end up empty',
				left.length === 0,
				() => `${node.hostname} is drained and has ${left.map(({ name, state }) => `${name} ${state}`).join(', ')}`
			);
		}
	}
});

/** Returns true if a machine is still a swarm member. One that was removed during a partition may still be running old tasks. */
function isNode(world: World, { name, swarm, nodeId }: MachineView, store: StoreView | undefined): boolean {
	return swarm === 'active' && store?.nodes.has(nodeId) === true && !isRefused(world, name);
}

/**
 * Returns true if a node can't connect because its certificate isn't valid yet. This happens if the issuing leader's
 * clock was over an hour ahead (swarmkit ca/certificates.go, CertBackdate). Correcting the clock doesn't fix the
 * certificate.
 */
function isRefused(world: World, machine: string): boolean {
	return (world.machine(machine).swarmDisk.validity?.fromMs ?? 0) > world.sim.wallMs;
}

/** Lists the slots that have more than one running container. For a global service, each node counts as a slot. */
function doubleSlots(world: World): string[] {
	const store = world.view.bestStore();
	const running = new Map<string, number>();
	for (const machine of world.view.machines.values()) {
		if (!isNode(world, machine, store)) continue;
		for (const container of machine.containers.values()) {
			const task = container.state === 'running' ? store?.tasks.get(container.taskId) : undefined;
			if (task && !isHalfUpdated(store?.services.get(task.serviceId)))
				running.set(task.name, (running.get(task.name) ?? 0) + 1);
		}
	}
	return [...running].filter(([, count]) => count > 1).map(([name]) => name);
}

/** Lists how a repaired cluster still differs from its desired state. Empty once it has converged. */
export function unmetGoals(world: World): string[] {
	const { view } = world;
	const problems: string[] = [];
	const leader = view.leader();
	const store = leader && view.stores.get(leader.machine);
	if (!store) return ['there is no leader'];
	for (const name of activeManagers(world)) {
		const other = view.stores.get(name);
		if (!other) problems.push(`${name} has no store`);
		// Only a lower index is a problem. A restarted manager's can be higher, because it includes entries that don't change
		// the store.
		else if (other.index < store.index) problems.push(`${name} is at ${other.index}, the leader at ${store.index}`);
	}
	const nodes = [...store.nodes.values()];
	for (const node of nodes) {
		// Ignore nodes that have left the swarm, because they stay listed as Down until they're removed.
		const isMember = view.machines.get(node.hostname)?.nodeId === node.id;
		if (isMember && node.state !== 'ready' && !isForgotten(world, node.id) && !isRefused(world, node.hostname))
			problems.push(`${node.hostname} is ${node.state}`);
	}
	const tasks = [...store.tasks.values()];
	for (const service of store.services.values()) problems.push(...unmetGoal(service, tasks, nodes));
	for (const slot of doubleSlots(world)) problems.push(`${slot} runs twice`);
	for (const { name, nodeId, state, desired } of tasks)
		if (state === 'running' && /shutdown|remove/.test(desired) && store.nodes.get(nodeId)?.state === 'ready')
			problems.push(`${name} should have ended`);
	for (const machine of view.machines.values()) {
		if (!isNode(world, machine, store)) continue;
		for (const { taskId, name, state } of machine.containers.values())
			if (state === 'running' && taskId !== '' && !store.tasks.has(taskId))
				problems.push(`${name} is running on ${machine.name}, but its task is gone`);
	}
	return problems;
}

/**
 * Detects a race that real SwarmKit also has: a node registers just as its previous session expires. If the leader is
 * waiting for a quorum, it writes the expiry last, so the node stays Down until it registers again (swarmkit
 * dispatcher.go, markNodeReady and markNodeNotReady).
 */
function isForgotten({ sim: { trace }, view }: World, nodeId: string): boolean {
	const name = view.machineOfNode(nodeId);
	const downAt = view.nodeStateAt.get(nodeId) ?? 0;
	const registered = trace.retained.findLast((event) => event.type === 'dispatcher.register' && event.node === name);
	return registered !== undefined && Math.abs(downAt - registered.t) < FORGOTTEN_MS;
}

/** Lists the managers that take part in Raft. This excludes any that crashed before learning of their demotion. */
function activeManagers(world: World): string[] {
	const { view } = world;
	return view.managers().filter((name) => view.machines.get(name)?.manager && !isRefused(world, name));
}

function differences(world: World): string[] {
	const { view } = world;
	const store = view.stores.get(view.leader()?.machine ?? '');
	const problems: string[] = [];
	for (const name of activeManagers(world)) {
		const other = view.stores.get(name);
		if (!store || !other || other.index !== store.index) continue;
		for (const kind of ['nodes', 'services', 'tasks', 'networks'] as const)
			if (inOrder(other[kind]) !== inOrder(store[kind])) problems.push(`${name} has other ${kind} than the leader`);
	}
	return problems;
}

function unmetGoal(service: ServiceSummary, tasks: readonly TaskSummary[], nodes: readonly NodeSummary[]): string[] {
	// Skip services without a stable task count: jobs, programs that always fail, and missing images. An update to a missing image
	// isn't always rolled back, because the updater doesn't monitor a task that replaces one from a failed node.
	if (service.mode.endsWith('job') || service.name === 'flaky' || service.image.includes('nosuch')) return [];
	const own = tasks.filter(({ serviceId, desired }) => serviceId === service.id && desired === 'running');
	const alive = own.filter(({ state }) => state === 'running');
	const running = isHalfUpdated(service) ? new Set(alive.map(({ name }) => name)).size : alive.length;
	const active = nodes.filter(({ availability, state }) => availability === 'active' && state === 'ready').length;
	// On a paused node, a global service keeps its existing task but starts no new one.
	const kept = alive.filter(({ nodeId }) => nodes.find(({ id }) => id === nodeId)?.availability === 'pause').length;
	const wanted = service.mode === 'global' ? active + kept : active === 0 ? running : service.replicas;
	// Some tasks may stay pending because no node meets their constraints. placement.ts checks the constraints.
	const isLimited = own.some(({ state, nodeId }) => state === 'pending' && nodeId === '');
	return running === wanted || (isLimited && running < wanted) ? [] : [`${service.name} runs ${running} of ${wanted}`];
}

/**
 * Returns true if a start-first update may have left two tasks in a slot. This happens in three cases:
 * (1) The update is paused midway.
 * (2) The new task's node goes down, so the updater waits a day for the task to be orphaned (swarmkit updater.go,
 * "Consider adding a timeout here").
 * (3) The same settings were applied again before the update failed.
 */
function isHalfUpdated(service: ServiceSummary | undefined): boolean {
	if (!service) return false;
	const { updateState, updateConfig, rollbackConfig } = service;
	const startsFirst = [updateConfig, rollbackConfig].some((pace) => pace?.order === 'start-first');
	return startsFirst || /paused$|^updating$|^rollback_started$/.test(updateState);
}

function isAlive(task: TaskSummary): boolean {
	return ['assigned', 'accepted', 'preparing', 'ready', 'starting', 'running'].includes(task.state);
}

/** Serializes objects independently of their insertion order. */
function inOrder(objects: ReadonlyMap<string, unknown>): string {
	return JSON.stringify([...objects].sort(([a], [b]) => (a < b ? -1 : 1)));
}
