import type { PostCluster, PostMachine } from '../../../post/post-types.ts';

/** Matches the size of the largest embedded sandbox. */
const MAX_MACHINES = 32;

/** Parses the `post` query parameter. Returns the cluster, or an error message if it's invalid. */
export function readPostCluster(json: string): PostCluster | string {
	let value: unknown;
	try {
		value = JSON.parse(json);
	} catch {
		return '"post" isn\'t JSON';
	}
	const { machines, isFormed } = (value ?? {}) as Record<string, unknown>;
	if (!Array.isArray(machines) || machines.length === 0 || machines.length > MAX_MACHINES)
		return `"machines" has to be a list of 1 to ${MAX_MACHINES} machines`;
	if (!machines.every(isMachine)) return 'each machine needs a "name" and a "role", and can have an "address"';
	return typeof isFormed === 'boolean' ? { machines, isFormed } : '"isFormed" has to be true or false';
}

function isMachine(value: unknown): value is PostMachine {
	const { name, role, address = '' } = (value ?? {}) as Record<string, unknown>;
	return typeof name === 'string' && typeof address === 'string' && (role === 'manager' || role === 'worker');
}
