import { compareBytes } from '../../api/compact.ts';
import { ApiError } from '../../api/error.ts';
import type { Filters } from '../../api/wire/filters.ts';
import type { Process } from '../../sim/process.ts';
import { nameOf, type Kind, type SwarmNode, type Tables, type Task } from '../../swarm/objects.ts';
import type { ControlApi } from '../../swarm/swarm.ts';

/** Lists all objects of a kind sorted by ID, as SwarmKit's store does. */
export function* listById<K extends Kind>(control: ControlApi, kind: K): Process<Tables[K][]> {
	return sortedById(yield* control.list(kind));
}

export function sortedById<T extends { id: string }>(objects: readonly T[]): T[] {
	return [...objects].sort((a, b) => compareBytes(a.id, b.id));
}

/**
 * Sorts a list as SwarmKit does: by lower-case name if there is a name filter, and otherwise by ID. Confirmed for nodes
 * on a real swarm. Source: swarmkit manager/controlapi.
 */
export function inIndexOrder<T extends { id: string }>(
	objects: readonly T[],
	filters: Filters,
	name: (object: T) => string
): T[] {
	const sorted = sortedById(objects);
	if (!filters['name'] && !filters['names']) return sorted;
	return sorted.sort((a, b) => compareBytes(name(a).toLowerCase(), name(b).toLowerCase()));
}

/**
 * Finds an object by full ID, exact name (hostname for nodes) or ID prefix, in that order. Source: moby
 * daemon/cluster/helpers.go.
 * @throws ApiError if there is no match or more than one
 */
export function* lookUp<K extends Kind>(control: ControlApi, kind: K, term: string): Process<Tables[K]> {
	return findByNameOrId(kind, yield* listById(control, kind), term, (object) => nameOrHostname(kind, object));
}

/** Finds a task by full ID, name or ID prefix. */
export function* lookUpTask(control: ControlApi, term: string): Process<Task> {
	return findByNameOrId('task', yield* listById(control, 'task'), term, taskName);
}

function findByNameOrId<T extends { id: string }>(
	kind: Kind,
	objects: readonly T[],
	term: string,
	name: (o: T) => string
): T {
	const whole = objects.find((object) => object.id === term);
	if (whole) return whole;
	// SwarmKit's name index ignores case, and only secrets and configs aren't compared again afterwards.
	const fold = (text: string): string => (kind === 'secret' || kind === 'config' ? text.toLowerCase() : text);
	let found = objects.filter((object) => fold(name(object)) === fold(term));
	if (found.length === 0) found = objects.filter((object) => object.id.startsWith(term));
	if (found.length === 0) throw new ApiError('notFound', `${kind} ${term} not found`);
	if (found.length > 1) throw new ApiError('invalid', `${kind} ${term} is ambiguous (${found.length} matches found)`);
	return found[0]!;
}

export function nameOrHostname<K extends Kind>(kind: K, object: Tables[K]): string {
	if (kind === 'node') return (object as SwarmNode).description?.hostname ?? '';
	return nameOf(kind, object);
}

/**
 * Returns a task's name: `web.1.<task id>`, or `web.<node id>.<task id>` for a global service. Source: swarmkit
 * api/naming/naming.go.
 */
export function taskName(task: Task): string {
	if (task.annotations?.name) return task.annotations.name;
	const place = task.slot !== 0 || !task.nodeId ? String(task.slot) : task.nodeId;
	return `${task.serviceAnnotations.name}.${place}.${task.id}`;
}
