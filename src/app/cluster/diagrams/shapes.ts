import type { ShapeOf } from '../../../core/view/machine-mark.ts';

type Machines = readonly { name: string; role: 'manager' | 'worker' }[];

/** Caches one function per machine list. A stable function identity lets diagrams share their cached view models. */
const cache = new WeakMap<Machines, ShapeOf>();

/** Returns a function that gives the icon shape for a machine that isn't in a swarm. */
export function shapesOf(machines: Machines): ShapeOf {
	const shapeOf = cache.get(machines) ?? shapesIn(machines);
	cache.set(machines, shapeOf);
	return shapeOf;
}

function shapesIn(machines: Machines): ShapeOf {
	// Draw a single machine as a plain server until it creates a swarm.
	if (machines.length === 1) return () => 'worker';
	const roles = new Map(machines.map(({ name, role }) => [name, role]));
	return (machine) => roles.get(machine) ?? 'worker';
}
