import type { Service, SwarmNode, Task } from '../../../../src/core/swarm/objects.ts';
import { TASK_STATES, type TaskState } from '../../../../src/core/swarm/task-state.ts';
import type { AgreedChange } from './agreed-store.ts';
import type { CreateRule } from './rule.ts';

const orderOf = (state: TaskState): number => TASK_STATES[state];
const isPast = (state: TaskState, other: TaskState): boolean => orderOf(state) > orderOf(other);

export const nameOfTask = ({ serviceAnnotations, slot, nodeId, id }: Task): string =>
	`${serviceAnnotations.name || id}.${slot > 0 ? slot : (nodeId ?? '')}`;

/** Checks that a task's current state and desired state never move backwards. */
export const statesGoForward: CreateRule = ({ agreed, findings }) => {
	agreed.onCommit((changes) => {
		for (const { kind, old, object } of changes) {
			if (kind !== 'task' || !old || !object) continue;
			const [before, after] = [old.status.state, object.status.state];
			findings.check(
				'task states never move backwards',
				!isPast(before, after) && !isPast(old.desiredState, object.desiredState),
				() =>
					`${nameOfTask(object)} went from ${before} (desired ${old.desiredState}) back to ${after} (desired ${object.desiredState})`
			);
		}
	});
	return {};
};

/** Checks that at most one task per slot is meant to be running, unless the service uses start-first updates. */
export const oneTaskPerSlot: CreateRule = ({ agreed, findings }) => {
	const startsFirst = new Set<string>();
	const isWanted = ({ desiredState, status }: Task): boolean =>
		desiredState === 'RUNNING' && !isPast(status.state, 'RUNNING');
	agreed.onCommit((changes) => {
		const slots = new Map<string, Task>();
		for (const { kind, object } of changes) {
			if (kind === 'service' && object) {
				const { update, rollback } = object.spec;
				if ([update, rollback].some((pace) => pace?.order === 'START_FIRST')) startsFirst.add(object.id);
			}
			if (kind !== 'task' || !object?.serviceId || !isWanted(object) || object.jobIteration) continue;
			if (object.slot > 0 && !startsFirst.has(object.serviceId))
				slots.set(`${object.serviceId} ${object.slot}`, object);
		}
		for (const task of slots.values()) {
			let count = 0;
			for (const other of agreed.tables.task.values())
				if (other.slot === task.slot && other.serviceId === task.serviceId && isWanted(other)) count++;
			findings.check(
				'one task per slot, unless the update order allows two',
				count === 1,
				() => `${count} tasks should run in the slot ${nameOfTask(task)}`
			);
		}
	});
	return {};
};

/** Tracks the owners of exclusive resources, such as addresses and ports. */
class Claims {
	private readonly owners = new Map<string, string>();
	private readonly claimed = new Map<string, readonly string[]>();

	/** Replaces the resources that `owner` holds with `keys`. Returns a conflict if another owner already holds one of them. */
	claim(owner: string, keys: readonly string[]): { key: string; by: string } | undefined {
		for (const key of this.claimed.get(owner) ?? []) if (this.owners.get(key) === owner) this.owners.delete(key);
		this.claimed.set(owner, keys);
		let taken: { key: string; by: string } | undefined;
		for (const key of keys) {
			const by = this.owners.get(key);
			if (by !== undefined) taken = { key, by };
			this.owners.set(key, owner);
		}
		return taken;
	}
}

const withoutMask = (address: string): string => address.replace(/\/.*/, '');

/**
 * Returns the addresses that an object holds. A NEW task has only asked for its addresses, and one that's past RUNNING has
 * released them. Source: swarmkit manager/allocator/network.go, doTaskAlloc.
 */
function addressesOf({ kind, object }: AgreedChange): string[] {
	const attachments =
		kind === 'task'
			? object && object.status.state !== 'NEW' && !isPast(object.status.state, 'RUNNING')
				? object.networks
				: undefined
			: kind === 'node'
				? object?.attachments
				: undefined;
	const virtual = kind === 'service' ? (object?.endpoint?.virtualIps ?? []) : [];
	return [
		...(attachments ?? []).flatMap(({ networkId, addresses }) =>
			addresses.map((address) => `${withoutMask(address)} on ${networkId}`)
		),
		...virtual.map(({ networkId, addr }) => `${withoutMask(addr)} on ${networkId}`)
	];
}

function portsOf({ kind, object }: AgreedChange): string[] {
	if (kind !== 'service') return [];
	return (object?.endpoint?.ports ?? [])
		.filter(({ publishMode, publishedPort = 0 }) => publishMode === 'INGRESS' && publishedPort > 0)
		.map(({ protocol, publishedPort }) => `${protocol} ${publishedPort}`);
}

const nameOf = (object: SwarmNode | Service | Task): string =>
	'serviceAnnotations' in object ? nameOfTask(object) : object.spec.annotations.name || object.id;

/**
 * Checks that addresses are unique within a network, and that no two services publish the same port. An address or port may be
 * released and reused in the same transaction.
 */
export const nothingIsSharedTwice: CreateRule = ({ agreed, findings }) => {
	const addresses = new Claims();
	const ports = new Claims();
	agreed.onCommit((changes) => {
		for (const change of changes)
			if (!change.object) {
				addresses.claim(change.id, []);
				ports.claim(change.id, []);
			}
		for (const change of changes) {
			const { object, id, kind } = change;
			if (!object || (kind !== 'task' && kind !== 'service' && kind !== 'node')) continue;
			const own = addressesOf(change);
			const address = addresses.claim(id, own);
			if (own.length > 0)
				findings.check(
					'addresses are unique',
					!address,
					() => `${nameOf(object)} has an address that ${address!.by} has, too: ${address!.key}`
				);
			if (kind !== 'service') continue;
			const published = portsOf(change);
			const port = ports.claim(id, published);
			if (published.length > 0)
				findings.check(
					'ports are unique',
					!port,
					() => `${nameOf(object)} has published a port that ${port!.by} has, too: ${port!.key}`
				);
		}
	});
	return {};
};
