import type { Service, Task } from '../objects.ts';
import type { ReadTx } from '../store/store.ts';
import { isAbsent, isTaskDirty, MAP_FIELDS, sameSpec } from './dirty.ts';

/**
 * Returns a hash of a service's task and endpoint specs, used to tell old tasks from new tasks during an update.
 * Ignores pull options, which don't affect running tasks, and placement, which `tasksToMove` handles.
 */
export function serviceTemplateHash({ spec }: Pick<Service, 'spec'>): number {
	return hashSpec(spec.task) ^ hashSpec(spec.endpoint);
}

export function taskTemplateHash({ spec, endpoint }: Task): number {
	return hashSpec(spec) ^ hashSpec(endpoint?.spec);
}

/** Returns the tasks that an update replaces only because their nodes don't meet the service's new constraints. */
export function tasksToMove(service: Service, store: Pick<ReadTx, 'get' | 'tasksOfService'>): Task[] {
	const { placement } = service.spec.task;
	return store
		.tasksOfService(service.id)
		.filter(
			(task) =>
				!sameSpec(task.spec.placement, placement) &&
				taskTemplateHash(task) === serviceTemplateHash(service) &&
				isTaskDirty(service, task, store.get('node', task.nodeId ?? ''))
		);
}

/** Caches hashes by spec object. Specs are immutable and shared between a service's tasks. */
const hashCache = new WeakMap<object, number>();

function hashSpec(spec: object | undefined): number {
	if (!spec) return 0;
	let number = hashCache.get(spec);
	if (number === undefined) {
		number = hash(canonicalText(spec, ''));
		hashCache.set(spec, number);
	}
	return number;
}

const IGNORED: ReadonlySet<string> = new Set(['placement', 'pullOptions']);

/** Serialises a spec canonically, so that specs that are equal under `sameSpec` produce the same string. */
function canonicalText(value: unknown, key: string): string {
	if (typeof value !== 'object' || value === null) return JSON.stringify(value);
	if (Array.isArray(value)) return `[${value.map((item) => canonicalText(item, 'item')).join()}]`;
	const parts = Object.entries(value)
		.filter(([name, part]) => MAP_FIELDS.has(key) || !(isAbsent(part, name) || IGNORED.has(name)))
		.map(([name, part]) => `${JSON.stringify(name)}:${canonicalText(part, MAP_FIELDS.has(key) ? '' : name)}`);
	return `{${parts.sort().join()}}`;
}

function hash(text: string): number {
	let number = 0x811c9dc5;
	for (let i = 0; i < text.length; i++) number = Math.imul(number ^ text.charCodeAt(i), 16777619);
	return number;
}
