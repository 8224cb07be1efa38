// Looks into a world's containers and volumes. That's no input, and takes no virtual time.
import type { Life } from '../engine/runtime/life.ts';
import { inodeAt, recordsOf } from '../engine/volumes/content.ts';
import { dataPath } from '../engine/volumes/volumes.ts';
import type { ContainerView } from '../view/fold/machines.ts';
import type { Machine } from './machine.ts';
import type { World } from './world.ts';

export type { Life };

/** A container that's younger may be about to crash again. */
const STEADY_MS = 2000;

/** Those of a service, or the one with that name, running or not. */
export function containersOf(world: World, name: string): (ContainerView & { machine: Machine })[] {
	return world.machines.flatMap((machine) =>
		[...(world.view.machines.get(machine.hostname)?.containers.values() ?? [])]
			.filter((one) => (one.taskId ? one.name.startsWith(`${name}.`) : one.name === name))
			.map((one) => ({ ...one, machine }))
	);
}

/** Those of them that have been running for a while. @param isTask only tasks, or only plain containers */
export function livesOf(world: World, name: string, isTask?: boolean): Life[] {
	return containersOf(world, name).flatMap(({ id, state, taskId, machine }) => {
		const life = machine.isOn && state === 'running' ? machine.engine.runtime.lives.get(id) : undefined;
		if (!life || isTask === !taskId) return [];
		// The machine's clock may have been set back.
		return Math.abs(machine.sim.wallMs - life.startedMs) >= STEADY_MS ? life : [];
	});
}

/** @param name of a volume, or the path of a directory */
export const recordsOn = ({ files }: Machine, name: string): string[] =>
	recordsOf(inodeAt(files, name.startsWith('/') ? name : dataPath(name)));

/** What's in the volumes and directories that a container has mounted, wherever they are. */
export const mountedRecords = ({ spec }: Life): string[] =>
	spec.files
		.mountTable()
		.flatMap(([, { root, type }]) =>
			type === 'tmpfs' || root.filesystem === spec.files.filesystem ? [] : recordsOf(root)
		);
