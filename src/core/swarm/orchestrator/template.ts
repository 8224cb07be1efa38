import type { Service, Task } from '../objects.ts';
import type { ReadTx } from '../store/store.ts';
import { isAbsent, isTaskDirty, MAPS, sameSpec } from './dirty.ts';

/**
 * Returns a hash of a service's task and endpoint specs, used to tell old tasks from new tasks during an update.
 * Ignores pull options, which don't affect running tasks, and placement, which `tasksToMove` handles.
 */
export function templateOf({ spec }: Pick<Service, 'spec'>): number {
	return numberOf(spec.task) ^ numberOf(spec.endpoint);
}

export function templateOfTask({ spec, endpoint }: Task): number {
	return numberOf(spec) ^ numberOf(endpoint?.spec);
}

/** Returns the tasks that an update replaces only because their nodes don't meet the service's new constraints. */
export function tasksToMove(service: Service, store: Pick<ReadTx, 'get' | 'tasksOfService'>): Task[] {
	const { placement } = service.spec.task;
	return store
		.tasksOfService(service.id)
		.filter(
			(task) =>
				!sameSpec(task.spec.placement, placement) &&
				templateOfTask(task) === templateOf(service) &&
				isTaskDirty(service, task, store.get('node', task.nodeId ?? ''))
		);
}

/** Caches hashes by spec object. Specs are immutable and shared between a service's tasks. */
const known = new WeakMap<object, number>();

function numberOf(spec: object | undefined): number {
	if (!spec) return 0;
	let number = known.get(spec);
	if (number === undefined) {
		number = hash(textOf(spec, ''));
		known.set(spec, number);
	}
	return number;
}

const IGNORED: ReadonlySet<string> = new Set(['placement', 'pullOptions']);

/** Serialises a spec canonically, so that specs that are equal under `sameSpec` produce the same string. */
function textOf(value: unknown, key: string): string {
	if (typeof value !== 'object' || value === null) return JSON.stringify(value);
	if (Array.isArray(value)) return `[${value.map((item) => textOf(item, 'item')).join()}]`;
	const parts = Object.entries(value)
		.filter(([name, part]) => MAPS.has(key) || !(isAbsent(part, name) || IGNORED.has(name)))
		.map(([name, part]) => `${JSON.stringify(name)}:${textOf(part, MAPS.has(key) ? '' : name)}`);
	return `{${parts.sort().join()}}`;
}

function hash(text: string): number {
	let number = 0x811c9dc5;
	for (let i = 0; i < text.length; i++) number = Math.imul(number ^ text.charCodeAt(i), 16777619);
	return number;
}
