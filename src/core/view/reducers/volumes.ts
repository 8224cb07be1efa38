import type { VolumeContent, VolumeKind } from '../../trace-events.ts';
import type { SeenEvent } from '../cluster.ts';
import { taskOfContainer } from '../text/names.ts';
import type { ContainerView, MachineView } from './machines.ts';

/** A volume on a machine, or a directory that a container has mounted. */
export interface VolumeView {
	/** The volume's name, or the directory's path for a bind mount. */
	name: string;
	kind: VolumeKind;
	content: VolumeContent;
	/** True if the volume has never contained data. */
	isNew: boolean;
	/** The last task that mounted the volume, such as 'db.1', and the mount's target path. */
	user: { task: string; target: string } | undefined;
	/** The IDs of the first task container that mounted the volume, and of the latest. */
	mountedBy?: { first: string; last: string } | undefined;
	/** Sequence number of the last event about this volume. */
	seq: number;
}

export type EmptyStart = Extract<SeenEvent, { type: 'volume.empty' }>;

/** Records a task's start without its data. A restart on the same volume isn't another loss. */
export function reduceEmptyStarts(starts: Map<string, EmptyStart>, event: EmptyStart): void {
	const key = `${event.task} ${event.kind === 'anonymous' ? '' : event.name}`;
	const before = starts.get(key);
	if (before?.where !== event.where || before.name !== event.name) starts.set(key, event);
}

/** Forgets a task's empty starts on other machines, so that its next one there is news again. */
export function forgetEmptyStarts(starts: Map<string, EmptyStart>, task: string, where: string): void {
	for (const [key, start] of starts) if (start.task === task && start.where !== where) starts.delete(key);
}

export function hasData({ count, isOfImage }: VolumeContent): boolean {
	return count > 0 && !isOfImage;
}

export function reduceVolume(machine: MachineView, event: Extract<SeenEvent, { type: 'volume' }>): void {
	const { name, kind, content, seq } = event;
	if (!content) {
		machine.volumes.delete(name);
		return;
	}
	const known = machine.volumes.get(name);
	const isNew = (known?.isNew ?? true) && !hasData(content);
	machine.volumes.set(name, { name, kind, content, isNew, user: known?.user, mountedBy: known?.mountedBy, seq });
	// Look for containers that already use the volume, because an anonymous volume is only reported once it contains a
	// database.
	if (!known) for (const container of machine.containers.values()) recordVolumeUser(machine, container);
}

/** Records a container's task as the latest user of each volume that it mounts. */
export function recordVolumeUser({ volumes }: MachineView, container: ContainerView): void {
	const task = taskOfContainer(container);
	for (const { name, target } of task === '' ? [] : (container.mounts ?? [])) {
		const volume = volumes.get(name);
		if (!volume) continue;
		volume.user = { task, target };
		volume.mountedBy = { first: volume.mountedBy?.first ?? container.id, last: container.id };
	}
}

/** Returns the running or paused containers that mount a volume. */
export function usersOf({ containers }: MachineView, name: string): ContainerView[] {
	return [...containers.values()].filter(
		({ state, mounts }) => (state === 'running' || state === 'paused') && mounts?.some((mount) => mount.name === name)
	);
}
