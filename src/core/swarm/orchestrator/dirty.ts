import { constraintsOf, nodeMatches } from '../constraint.ts';
import type { Service, SwarmNode, Task, TaskSpec } from '../objects.ts';
import { isAtLeast, isAtMost } from '../task-state.ts';

/**
 * Returns true if a task no longer matches its service's spec and must be replaced. The replica count, service labels
 * and update settings are ignored.
 *
 * Source: swarmkit manager/orchestrator/task.go, IsTaskDirty.
 * @param node the task's node, if it has one
 */
export function isTaskDirty(service: Service, task: Task, node: SwarmNode | undefined): boolean {
	if (task.specVersion && service.specVersion && task.specVersion.index === service.specVersion.index) return false;
	const wanted = service.spec.task;
	if (differsInPlacementOnly(wanted, task.spec) && node && satisfies(wanted, node)) return false;
	const pulled =
		isAtMost(task.desiredState, 'RUNNING') &&
		isAtLeast(task.status.state, 'READY') &&
		isAtMost(task.status.state, 'RUNNING');
	// Ignore changed registry credentials once the image has been pulled (swarmkit issue 971).
	const compared = pulled ? withPullOptionsOf(task.spec, wanted) : wanted;
	if (!sameSpec(compared, task.spec)) return true;
	return task.endpoint !== undefined && !sameSpec(service.spec.endpoint, task.endpoint.spec);
}

function differsInPlacementOnly(wanted: TaskSpec, actual: TaskSpec): boolean {
	if (sameSpec(wanted.placement, actual.placement)) return false;
	const { placement: _, ...rest } = wanted;
	return sameSpec(actual.placement ? { ...rest, placement: actual.placement } : rest, actual);
}

function satisfies(spec: TaskSpec, node: SwarmNode): boolean {
	return nodeMatches(constraintsOf(spec.placement?.constraints), node);
}

function withPullOptionsOf(actual: TaskSpec, wanted: TaskSpec): TaskSpec {
	if (!wanted.container || !actual.container) return wanted;
	const { pullOptions: _, ...container } = wanted.container;
	const kept = actual.container.pullOptions;
	return { ...wanted, container: kept ? { ...container, pullOptions: kept } : container };
}

/**
 * Fields that are protobuf maps. An empty map equals a missing map, whereas an empty message differs from a missing
 * message.
 */
export const MAP_FIELDS: ReadonlySet<string> = new Set(['labels', 'options', 'driverOpts']);
/** Duration fields that are protobuf messages, so that 0 differs from a missing value. */
const DURATION_FIELDS: ReadonlySet<string> = new Set([
	'delay',
	'window',
	'stopGracePeriod',
	'interval',
	'timeout',
	'startPeriod',
	'startInterval',
	'monitor'
]);

/** Deeply compares two spec values with protobuf semantics, where a zero value equals a missing value. */
export function sameSpec(a: unknown, b: unknown): boolean {
	return same(a, b, '');
}

function same(a: unknown, b: unknown, key: string): boolean {
	if (Object.is(a, b)) return true;
	if (isAbsent(a, key)) return isAbsent(b, key);
	if (isAbsent(b, key) || typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
	if (Array.isArray(a) || Array.isArray(b)) {
		if (!Array.isArray(a) || !Array.isArray(b) || a.length !== b.length) return false;
		return a.every((item, i) => Object.is(item, b[i]) || (typeof item === 'object' && same(item, b[i], 'item')));
	}
	const left = a as Record<string, unknown>;
	const right = b as Record<string, unknown>;
	const keys = new Set([...Object.keys(left), ...Object.keys(right)]);
	for (const name of keys) {
		// In a map, an entry with an empty value differs from a missing entry.
		if (MAP_FIELDS.has(key) ? !sameEntry(left[name], right[name]) : !same(left[name], right[name], name)) return false;
	}
	return true;
}

/** Compares two map values. They can be objects, because mount options are stored in the API's JSON form. */
function sameEntry(a: unknown, b: unknown): boolean {
	return a === b || (typeof a === 'object' && typeof b === 'object' && same(a, b, ''));
}

/** Returns true if protobuf would omit this value when encoding the field `key`. */
export function isAbsent(value: unknown, key: string): boolean {
	if (value === undefined || value === null) return true;
	if (value === 0) return !DURATION_FIELDS.has(key);
	if (value === '' || value === false) return true;
	if (Array.isArray(value)) return value.length === 0;
	return typeof value === 'object' && MAP_FIELDS.has(key) && Object.keys(value).length === 0;
}
