import type { MachineShape } from './cluster-shape.ts';
import { versionOf } from './recording-version.ts';
import type { Recording } from './recording.ts';

/**
 * Adds machines to a recording, outside the swarm. When it's replayed, the earlier machines keep their addresses, tokens
 * and IDs, unless an input finds one of the new ones.
 */
export function withMachines(recording: Recording, machines: readonly MachineShape[]): Recording {
	const added = machines.map((shape): MachineShape => ({ ...shape, added: true }));
	const cluster = { ...recording.cluster, machines: [...recording.cluster.machines, ...added] };
	return { ...recording, version: versionOf({ cluster, inputs: recording.inputs }), cluster };
}
