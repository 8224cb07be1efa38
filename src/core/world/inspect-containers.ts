// Read-only access to containers and volumes. These functions aren't recorded as inputs and take no virtual time.
import type { ContainerInstance } from '../engine/runtime/container-instance.ts';
import { inodeAt, recordsOf } from '../engine/volumes/content.ts';
import { dataPath } from '../engine/volumes/volumes.ts';
import type { ContainerView } from '../view/reducers/machines.ts';
import type { Machine } from './machine.ts';
import type { World } from './world.ts';

export type { ContainerInstance };

/** Minimum uptime for a container to count as stable rather than crash-looping. */
const STABLE_MS = 2000;

/**
 * Returns the containers of the service `name`, or the standalone containers with that name. Includes stopped
 * containers.
 */
export function containersOf(world: World, name: string): (ContainerView & { machine: Machine })[] {
	return world.machines.flatMap((machine) =>
		[...(world.view.machines.get(machine.hostname)?.containers.values() ?? [])]
			.filter((one) => (one.taskId ? one.name.startsWith(`${name}.`) : one.name === name))
			.map((one) => ({ ...one, machine }))
	);
}

/**
 * Returns the matching containers that have been running for at least STABLE_MS.
 * @param isTask true to select only tasks, or false to select only standalone containers
 */
export function stableRunsOf(world: World, name: string, isTask?: boolean): ContainerInstance[] {
	return containersOf(world, name).flatMap(({ id, state, taskId, machine }) => {
		const run = machine.isOn && state === 'running' ? machine.engine.runtime.instances.get(id) : undefined;
		if (!run || isTask === !taskId) return [];
		// Use the absolute difference, because the machine's clock may have been set back.
		return Math.abs(machine.sim.wallMs - run.startedMs) >= STABLE_MS ? run : [];
	});
}

/**
 * Returns the data records stored in a volume or directory.
 * @param name a volume name or an absolute path
 */
export const recordsOn = ({ files }: Machine, name: string): string[] =>
	recordsOf(inodeAt(files, name.startsWith('/') ? name : dataPath(name)));

/** Returns the data records in all of a container's volumes and bind mounts. */
export const mountedRecords = ({ spec }: ContainerInstance): string[] =>
	spec.files
		.mountTable()
		.flatMap(([, { root, type }]) =>
			type === 'tmpfs' || root.filesystem === spec.files.filesystem ? [] : recordsOf(root)
		);
