import type { ServiceSummary, VolumeContent, VolumeKind } from '../trace-events.ts';
import { byName } from './by-name.ts';
import type { ClusterView } from './cluster.ts';
import { taskOfContainer } from './explain/names.ts';
import { hasData, usersOf } from './fold/volumes.ts';

/** A volume at the foot of its node. */
export interface VolumeMark {
	machine: string;
	/** Of a directory: its path. */
	name: string;
	kind: VolumeKind;
	content: VolumeContent;
	hasData: boolean;
	/** It has never had any data. */
	isNew: boolean;
	/** It has data, and so has a volume of the same name on another machine, but they don't share it. */
	isLocalCopy?: true;
	/** Names of the tasks and containers that are using it. */
	users: string[];
	/** The task that has used it last; '' for none. */
	lastUser: string;
	/** Of that task's service, for hue and pattern; undefined without one. */
	order: number | undefined;
	seq: number;
}

/** Those with data come first. Anonymous volumes and directories are left out while they're neither used nor have data. */
export function volumesOn(view: ClusterView, where: string, services: readonly ServiceSummary[]): VolumeMark[] {
	const machine = view.machines.get(where);
	// Managers don't know what's on the disks.
	if (!machine || view.seenBy !== '') return [];
	const marks = [...machine.volumes.values()].map(({ name, kind, content, isNew, user, seq: changed }): VolumeMark => {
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
		return {
			machine: where,
			name,
			kind,
			content,
			hasData: hasData(content),
			isNew,
			...(isLocalCopy && { isLocalCopy }),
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
