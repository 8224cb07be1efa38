import type { VolumeContent, VolumeKind } from '../../../core/trace-events.ts';
import type { Sentences } from '../../narration/explain.ts';
import type { VolumeMark } from '../../../core/view/replicas/volumes.ts';
import type { ClusterTexts } from '../../en/cluster.ts';
import { list } from './phrases.ts';

/** The measure word and noun for each kind of content. */
const UNITS = {
	files: ['个', '文件'],
	tables: ['张', '表'],
	posts: ['篇', '文章'],
	keys: ['个', '键'],
	documents: ['个', '文档']
};

function content({ unit, count, rows, isOfImage }: VolumeContent): string {
	const [measure, noun] = UNITS[unit];
	if (count === 0) return `没有${noun}`;
	return `${count} ${measure}${isOfImage ? '镜像自带的' : ''}${noun}${rows === undefined ? '' : `、${rows} 行数据`}`;
}

/** Counts what people would miss: a database's rows, if it has any. */
const amount = ({ unit, count, rows }: VolumeContent): string =>
	rows ? `${rows} 行数据` : `${count} ${UNITS[unit].join('')}`;

/** Describes what a volume contains, such as '数据卷 data 里有 3 篇文章'. */
function holds(name: string, kind: VolumeKind, inIt: VolumeContent): string {
	return `${called(name, kind)}里${inIt.count === 0 ? '' : '有 '}${content(inIt)}`;
}

/** Names a volume for use before a Chinese word, with a trailing space where needed. */
function called(name: string, kind: VolumeKind): string {
	if (kind === 'anonymous') return '一个匿名卷';
	return `${kind === 'shared' ? ' NFS 共享' : ''}${name.startsWith('/') ? '目录' : '数据卷'} ${name} `;
}

export const volumes: ClusterTexts['volumes'] = {
	anonymous: '匿名卷',
	kind: { named: '数据卷', anonymous: '匿名卷', bind: '绑定挂载', shared: 'NFS 共享' },
	content,
	facts(volume: VolumeMark): string {
		const isNew = volume.isNew && volume.kind !== 'bind' && volume.kind !== 'shared';
		const facts = [
			volume.kind === 'shared' && 'NFS',
			volume.isLocalCopy === true && '不共享',
			isNew && '新建',
			content(volume.content)
		];
		return [...facts, volume.users.length === 0 && '未使用'].filter((fact) => fact !== false).join('，');
	},
	loss: {
		empty: () => ['启动时是空的', '空卷启动'],
		left: (inIt) => [`${amount(inIt)}留在这里`, `遗留 ${amount(inIt)}`]
	},
	use: ({ users, lastUser }: VolumeMark): string =>
		users.length > 0 ? `${list(users)} 正在使用` : `未使用${lastUser && `，上次由 ${lastUser} 使用`}`,
	more: (n: number): string => `另有 ${n} 个`,
	label({ name, kind, machine, users, isLocalCopy, loss, content: inIt }: VolumeMark): string {
		const lost = loss ? `${loss.task} ${loss.is === 'empty' ? '启动时它是空的' : '没能带走这些数据'}，` : '';
		return `${machine} 上的${holds(name, kind, inIt)}，${lost}${isLocalCopy ? '不与其他节点共享，' : ''}${users.length > 0 ? `${list(users)} 正在使用` : '目前没有容器使用'}。`;
	},
	many: (all: number, withData: number): string =>
		`共有 ${all} 个数据卷，${withData === 0 ? '都没有数据' : `其中 ${withData} 个有数据`}。`,
	table: { caption: '数据卷', head: ['数据卷', '节点', '类型', '内容', '使用情况'] }
};

export const volumeEvents: Pick<Sentences, 'volume' | 'volume.empty'> = {
	volume: ({ where, name, kind, content: inIt }) =>
		`${where} 上的${inIt ? holds(name, kind, inIt) : `${called(name, kind)}已删除`}`,
	'volume.empty'({ task, where, name, kind, left }) {
		const what = kind === 'bind' ? `空目录 ${name} ` : '空数据卷';
		const there = left.where === where || kind === 'anonymous' ? `的旧${kind === 'bind' ? '目录' : '卷'}里` : '上';
		return `${task} 在 ${where} 上用${what}启动了，原来的 ${amount(left.content)}留在了 ${left.where} ${there}`;
	}
};
