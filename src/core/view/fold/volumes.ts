import type { VolumeContent, VolumeKind } from '../../trace-events.ts';
import type { SeenEvent } from '../cluster.ts';
import { taskOfContainer } from '../explain/names.ts';
import type { ContainerView, MachineView } from './machines.ts';

/** A volume on a machine, or a directory that a container has mounted. */
export interface VolumeView {
	/** Of a directory: its path. */
	name: string;
	kind: VolumeKind;
	content: VolumeContent;
	/** It has never had any data. */
	isNew: boolean;
	/** The task that mounted it last, such as 'db.1', and where. */
	user: { task: string; target: string } | undefined;
	/** The last event that says something about it. */
	seq: number;
}

export function hasData({ count, isOfImage }: VolumeContent): boolean {
	return count > 0 && !isOfImage;
}

export function foldVolume(machine: MachineView, event: Extract<SeenEvent, { type: 'volume' }>): void {
	const { name, kind, content, seq } = event;
	if (!content) {
		machine.volumes.delete(name);
		return;
	}
	const known = machine.volumes.get(name);
	const isNew = (known?.isNew ?? true) && !hasData(content);
	machine.volumes.set(name, { name, kind, content, isNew, user: known?.user, seq });
	// An anonymous volume is only told once there's a database in it.
	if (!known) for (const container of machine.containers.values()) noteUser(machine, container);
}

/** A container has been started. */
export function noteUser({ volumes }: MachineView, container: ContainerView): void {
	const task = taskOfContainer(container);
	for (const { name, target } of task === '' ? [] : (container.mounts ?? [])) {
		const volume = volumes.get(name);
		if (volume) volume.user = { task, target };
	}
}

/** The running containers that have mounted a volume. */
export function usersOf({ containers }: MachineView, name: string): ContainerView[] {
	return [...containers.values()].filter(
		({ state, mounts }) => (state === 'running' || state === 'paused') && mounts?.some((mount) => mount.name === name)
	);
}
