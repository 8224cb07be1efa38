import type { ShapeOf } from '../../../core/view/machine-mark.ts';

type Machines = readonly { name: string; role: 'manager' | 'worker' }[];

/** One function for each list, so that diagrams can share what they make with it. */
const known = new WeakMap<Machines, ShapeOf>();

/** The shape each machine has while it is in no swarm. */
export function shapesOf(machines: Machines): ShapeOf {
	const shapeOf = known.get(machines) ?? shapesIn(machines);
	known.set(machines, shapeOf);
	return shapeOf;
}

function shapesIn(machines: Machines): ShapeOf {
	// A lone machine is just a server until it starts a swarm.
	if (machines.length === 1) return () => 'worker';
	const roles = new Map(machines.map(({ name, role }) => [name, role]));
	return (machine) => roles.get(machine) ?? 'worker';
}
