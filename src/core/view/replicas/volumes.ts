import type { ServiceSummary, VolumeContent, VolumeKind } from '../../trace-events.ts';
import { byName } from '../by-name.ts';
import type { ClusterView } from '../cluster.ts';
import { taskOfContainer } from '../text/names.ts';
import { hasData, usersOf } from '../reducers/volumes.ts';
import type { DataLoss } from '../worst-news.ts';

/** The display state of a volume on one machine. */
export interface VolumeMark {
	machine: string;
	/** The volume's name, or the directory's path for a bind mount. */
	name: string;
	kind: VolumeKind;
	content: VolumeContent;
	hasData: boolean;
	/** True if the volume has never contained data, and no task has come back to it. */
	isNew: boolean;
	/** True if another machine has a separate volume with the same name, and both contain data. */
	isLocalCopy?: true;
	/** Set if `task` has started empty on this volume, or has left its data in it. */
	loss?: { is: 'empty' | 'left'; task: string };
	/** Names of the tasks and containers that are using the volume. */
	users: string[];
	/** The last task that used the volume, or '' if there's none. */
	lastUser: string;
	/** Index of the service that last used the volume, which determines its colour and pattern. */
	order: number | undefined;
	seq: number;
}

/**
 * Returns a machine's volumes, those with data first. Omits anonymous volumes and bind mounts that are empty and
 * unused.
 */
export function volumesOn(
	view: ClusterView,
	where: string,
	services: readonly ServiceSummary[],
	losses: readonly DataLoss[] = []
): VolumeMark[] {
	const machine = view.machines.get(where);
	// A manager's view has no volumes, because managers don't track what's on the nodes' disks.
	if (!machine || view.seenBy !== '') return [];
	const marks = [...machine.volumes.values()].map((volume): VolumeMark => {
		const { name, kind, content, user, mountedBy, seq: changed } = volume;
		const isNew = volume.isNew && mountedBy?.first === mountedBy?.last;
		const lastUser = user?.task ?? '';
		const users = usersOf(machine, name).map((container) => taskOfContainer(container) || container.name);
		const order = services.find((service) => service.name === lastUser.replace(/\.\d+$/, ''))?.order;
		const seq = (isNew ? view.seqOf(`empty ${where} ${name}`) : undefined) ?? changed;
		const isLocalCopy =
			kind === 'named' &&
			hasData(content) &&
			[...view.machines.values()].some((other) => {
				const namesake = other !== machine && other.volumes.get(name);
				return namesake && hasData(namesake.content);
			});
		const empty = losses.find(({ event }) => event.where === where && event.name === name);
		const left = losses.find(({ event, leftIn }) => event.left.where === where && leftIn === name);
		const task = (empty ?? left)?.event.task;
		return {
			machine: where,
			name,
			kind,
			content,
			hasData: hasData(content),
			isNew,
			...(isLocalCopy && { isLocalCopy }),
			...(task && { loss: { is: empty ? 'empty' : 'left', task } }),
			users,
			lastUser,
			order,
			seq
		};
	});
	return marks
		.filter(({ kind, hasData, users }) => hasData || users.length > 0 || (kind !== 'anonymous' && kind !== 'bind'))
		.sort((a, b) => Number(b.hasData) - Number(a.hasData) || byName(a.name, b.name));
}
