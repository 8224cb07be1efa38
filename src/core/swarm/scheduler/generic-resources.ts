import type { GenericResource } from '../objects.ts';

/**
 * Returns the kind of a user-defined resource, which is either discrete (`apple=3`) or named (`gpu=one`). Tasks reserve
 * both by count.
 *
 * Source: swarmkit api/genericresource/*.go.
 */
export function kindOf(resource: GenericResource): string {
	return resource.discreteResourceSpec?.kind ?? resource.namedResourceSpec?.kind ?? '';
}

/** Returns true if the `available` resources can satisfy the reservation `wanted`. */
export function hasEnough(available: readonly GenericResource[], wanted: GenericResource): boolean {
	const reservation = wanted.discreteResourceSpec;
	if (!reservation) return false;
	const ofKind = available.filter((resource) => kindOf(resource) === reservation.kind);
	const first = ofKind[0];
	if (!first) return false;
	return reservation.value <= (first.discreteResourceSpec?.value ?? ofKind.length);
}

/** Returns true if `list` contains the named resource, or enough of the discrete resource. */
export function hasResource(wanted: GenericResource, list: readonly GenericResource[]): boolean {
	for (const resource of list) {
		if (kindOf(resource) !== kindOf(wanted)) continue;
		if (resource.discreteResourceSpec) {
			const count = wanted.discreteResourceSpec;
			return count !== undefined && count.value <= resource.discreteResourceSpec.value;
		}
		if (!wanted.namedResourceSpec) return false;
		if (wanted.namedResourceSpec.value === resource.namedResourceSpec?.value) return true;
	}
	return false;
}

/** Assigns resources for a task's reservations. If a reserved kind is missing, nothing is assigned. */
export function claim(
	available: readonly GenericResource[],
	reservations: readonly GenericResource[]
): { available: GenericResource[]; assigned: GenericResource[] } {
	const assigned: GenericResource[] = [];
	for (const reservation of reservations) {
		const chosen = select(available, reservation);
		if (!chosen) return { available: [...available], assigned: [] };
		assigned.push(...chosen);
	}
	return { available: consume(available, assigned), assigned };
}

/** Returns the `available` resources minus the `taken` resources. */
export function consume(available: readonly GenericResource[], taken: readonly GenericResource[]): GenericResource[] {
	const left: GenericResource[] = [];
	for (const resource of available) {
		const rest = without(resource, taken);
		if (rest) left.push(rest);
	}
	return left;
}

/** Adds a task's `assigned` resources back to `available`, capped at the node's `total`. */
export function reclaim(
	available: readonly GenericResource[],
	assigned: readonly GenericResource[],
	total: readonly GenericResource[]
): GenericResource[] {
	let list = [...available];
	for (const resource of assigned) {
		const count = resource.discreteResourceSpec;
		if (!count) {
			list.push(resource);
			continue;
		}
		const ofKind = list.filter((other) => kindOf(other) === count.kind);
		if (ofKind.length === 0) list.push(resource);
		const only = ofKind.length === 1 ? ofKind[0]!.discreteResourceSpec : undefined;
		if (!only) continue;
		list = list.map((other) => (other === ofKind[0] ? discrete(only.kind, only.value + count.value) : other));
	}
	return sanitize(list, total);
}

function discrete(kind: string, value: number): GenericResource {
	return { discreteResourceSpec: { kind, value } };
}

function select(available: readonly GenericResource[], reservation: GenericResource): GenericResource[] | undefined {
	const wanted = reservation.discreteResourceSpec;
	if (!wanted) return undefined;
	const chosen: GenericResource[] = [];
	for (const resource of available) {
		if (kindOf(resource) !== wanted.kind) continue;
		if (resource.discreteResourceSpec) {
			if (resource.discreteResourceSpec.value >= wanted.value && wanted.value !== 0) {
				chosen.push(discrete(wanted.kind, wanted.value));
			}
			return chosen;
		}
		chosen.push(resource);
		if (chosen.length === wanted.value) return chosen;
	}
	return chosen.length > 0 ? chosen : undefined;
}

function without(resource: GenericResource, taken: readonly GenericResource[]): GenericResource | undefined {
	let rest = resource;
	for (const other of taken) {
		if (kindOf(other) !== kindOf(rest)) continue;
		if (other.discreteResourceSpec && rest.discreteResourceSpec) {
			const value = rest.discreteResourceSpec.value - other.discreteResourceSpec.value;
			if (value <= 0) return undefined;
			rest = discrete(kindOf(rest), value);
		} else if (other.namedResourceSpec && rest.namedResourceSpec?.value === other.namedResourceSpec.value) {
			return undefined;
		}
	}
	return rest;
}

/** Reconciles the available resources with the node's `total`, which may have changed since they were claimed. */
function sanitize(list: readonly GenericResource[], total: readonly GenericResource[]): GenericResource[] {
	const kept: GenericResource[] = [];
	const renewed: GenericResource[] = [];
	const kinds = new Set<string>();
	for (const resource of list) {
		const kind = kindOf(resource);
		const ofKind = total.filter((other) => kindOf(other) === kind);
		const counted = ofKind.some((other) => other.discreteResourceSpec);
		if (resource.discreteResourceSpec) {
			const only = ofKind.length === 1 ? ofKind[0]!.discreteResourceSpec : undefined;
			if (only && resource.discreteResourceSpec.value <= only.value) {
				kept.push(resource);
				continue;
			}
		} else if (
			!counted &&
			ofKind.some((other) => other.namedResourceSpec?.value === resource.namedResourceSpec?.value)
		) {
			kept.push(resource);
			continue;
		}
		if (kinds.has(kind)) continue;
		kinds.add(kind);
		// Reset the kind from `total`, unless this is just a named resource that the node no longer has.
		if (resource.discreteResourceSpec || counted) renewed.push(...ofKind);
	}
	return [...kept, ...renewed];
}
