import type { VolumeContent, VolumeKind } from '../../../core/trace-events.ts';
import type { Sentences } from '../../narration/explain.ts';
import type { VolumeMark } from '../../../core/view/replicas/volumes.ts';
import { count, list } from './phrases.ts';

const UNITS = { files: 'file', tables: 'table', posts: 'post', keys: 'key', documents: 'document' };

/** Describes a volume's contents, such as '3 posts', '2 tables with 5 rows' or 'no tables'. */
function content({ unit, count: n, rows, isOfImage }: VolumeContent): string {
	if (n === 0) return `no ${unit}`;
	const more = rows === undefined ? '' : ` with ${rows === 0 ? 'no rows' : count(rows, 'row')}`;
	return `${count(n, UNITS[unit])}${isOfImage ? ' from the image' : more}`;
}

/** Counts what people would miss: a database's rows, if it has any. */
const amount = ({ unit, count: n, rows }: VolumeContent): string => (rows ? count(rows, 'row') : count(n, UNITS[unit]));

function called(name: string, kind: VolumeKind): string {
	if (kind === 'anonymous') return 'an anonymous volume';
	return name.startsWith('/') ? `the directory ${name}` : `the ${name} volume`;
}

export const volumes = {
	/** Shown instead of an anonymous volume's long ID. */
	anonymous: 'anonymous',
	kind: { named: 'volume', anonymous: 'anonymous volume', bind: 'bind mount', shared: 'shared over NFS' },
	content,
	/** Returns the details next to a volume's name: its contents, and flags such as "new" or "not in use". */
	facts(volume: VolumeMark): string {
		const isNew = volume.isNew && volume.kind !== 'bind' && volume.kind !== 'shared';
		const facts = [
			volume.kind === 'shared' && 'NFS',
			volume.isLocalCopy === true && 'not shared',
			isNew && 'new',
			content(volume.content)
		];
		return [...facts, volume.users.length === 0 && 'not in use'].filter((fact) => fact !== false).join(', ');
	},
	/** Labels for the two volumes of a task that has started without its data, longest first. */
	loss: {
		empty: (_: VolumeContent): string[] => ['started empty'],
		left: (inIt: VolumeContent): string[] => [`${amount(inIt)} left behind`, `${amount(inIt)} left`]
	},
	use: ({ users, lastUser }: VolumeMark): string =>
		users.length > 0 ? `used by ${list(users)}` : `not in use${lastUser && `, last used by ${lastUser}`}`,
	more: (n: number): string => `${n} more`,
	label(volume: VolumeMark): string {
		const { name, kind, machine, loss } = volume;
		const lost = loss && `, which ${loss.task} ${loss.is === 'empty' ? 'found empty' : 'left behind'},`;
		const what = `${called(name, kind)} on ${machine}${lost ?? (kind === 'shared' ? ', which is shared over NFS,' : volume.isLocalCopy ? ", which isn't shared," : '')}`;
		const use = volume.users.length > 0 ? `is used by ${list(volume.users)}` : "isn't in use";
		return `${what.charAt(0).toUpperCase()}${what.slice(1)} has ${content(volume.content)}, and ${use}.`;
	},
	/** Summarises the volumes if there are too many to describe individually. */
	many: (all: number, withData: number): string =>
		`There are ${all} volumes, and ${withData === 0 ? 'none' : withData} of them ${withData === 1 ? 'has' : 'have'} data.`,
	table: { caption: 'Volumes', head: ['Volume', 'Node', 'Kind', 'Contents', 'Use'] }
};

export const volumeEvents: Pick<Sentences, 'volume' | 'volume.empty'> = {
	volume: ({ where, name, kind, content: inIt }) =>
		`${called(name, kind)} on ${where} ${inIt ? `has ${content(inIt)}` : 'was removed'}`,
	'volume.empty'({ task, where, name, kind, left }) {
		const how = kind === 'bind' ? `with an empty ${name}` : 'empty';
		const old =
			left.where === where || kind === 'anonymous' ? `in the old ${kind === 'bind' ? 'directory' : 'volume'} ` : '';
		return `${task} started ${how} on ${where}, and left ${amount(left.content)} ${old}on ${left.where}`;
	}
};
