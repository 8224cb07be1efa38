import { isUnnoticed, type MachineMark } from '../../../core/view/machine-mark.ts';
import type { ClusterTexts } from '../../en/cluster.ts';
import { stateOf } from '../../../core/view/text/common.ts';
import { listSome } from './phrases.ts';

export const machine: ClusterTexts['machine'] = {
	kind: { manager: '管理节点', worker: '工作节点' },
	leader: ['管理节点，领导者', '领导者'],
	all: '机器',
	split: '网络分区',
	sides: (above, below) => [`网络分区：${above} 侧 ↑，${below} 侧 ↓`, `${above} 侧 ↑，${below} 侧 ↓`],
	stranded: ['自以为是领导者', '领导者？'],
	cutOff: ['在运行，但失联', '失联'],
	action: {
		justNow: '刚才',
		dated: (age, text) => `${age}：${text}`,
		and: '；',
		several: (services, what) =>
			`服务 ${services.join('、')} ${{ created: '已创建', removed: '已删除', scaled: '的副本数已调整', 'rolled back': '已回滚' }[what] ?? '已更新'}`,
		changed: (service, settings) => `服务 ${service} 的 ${settings.join('、')} 设置已修改`,
		built: (images, name) => `${name} 上生成了镜像 ${images.join('、')}`,
		pushed: (image, name) => `${name} 推送了镜像 ${image}`,
		pulled: (image, name) => `${name} 拉取了镜像 ${image}`,
		started: (container, name) => `${name} 上启动了容器 ${container}`,
		ended({ address, outcome, status, receiver }) {
			const request = `你发往 ${address} 的请求`;
			if (status >= 400) return `${request}失败了，状态码是 ${status}`;
			if (outcome === 'failed') return `${request}失败了`;
			return `${request}${outcome === 'connected' ? '连接成功' : `得到了${receiver ? ` ${receiver.name} 的` : ''}响应`}`;
		},
		sent: (address) => `你向 ${address} 发送了请求`,
		joined: (name) => `${name} 加入了集群`,
		left: (name) => `${name} 离开了集群`,
		waits: (name) => `你在 ${name} 上执行的命令还在等待`,
		awaitsLeader: (name) => `你在 ${name} 上执行了命令，它还在等待领导者`
	},
	labels: { caption: '节点标签', head: ['节点', '标签'] },
	notInSwarm: '不在集群中',
	joining: '正在尝试加入',
	former: '旧记录',
	condition: { up: '', down: '已停止', off: '断电', paused: '已暂停', locked: '已锁定' },
	conditionOf: (mark) => (mark.isPresumed ? '失联' : machine.condition[mark.condition]),
	away: {
		'': '',
		left: '已离开集群',
		cut: '失联',
		other: '在另一个集群中',
		removed: '已被移出集群',
		alone: '所在集群已没有管理节点'
	},
	unnoticed: '集群里的状态还没有更新',
	broken: { disk: '磁盘已满', clock: '时钟不准', port: '端口被封锁' },
	head(mark: MachineMark): string {
		return [machine.state(mark), ...(mark.troubles ?? []).map((trouble) => machine.broken[trouble])].join('，');
	},
	state(mark: MachineMark): string {
		const problem = machine.conditionOf(mark) || machine.away[mark.away];
		if (mark.state === 'none') return problem || (mark.instead === 'joining' ? machine.joining : machine.notInSwarm);
		if (isUnnoticed(mark)) return `${stateOf(mark)}，但${problem}`;
		const words = [stateOf(mark)];
		if (mark.isStranded) words.push(machine.stranded[0]!);
		else if (mark.manager !== '') words.push(mark.manager);
		if (mark.availability !== 'active') words.push(mark.availability === 'drain' ? 'Drain' : 'Pause');
		if (mark.instead) words.push(mark.instead === 'other' ? machine.away.other : machine.joining);
		else if (mark.isFormer) words.push(machine.former);
		return words.join('，');
	},
	label(mark: MachineMark): string {
		const condition = mark.state === 'down' && !mark.isPresumed ? machine.condition[mark.condition] : '';
		const rest = isUnnoticed(mark) && !mark.isUnwatched ? machine.unnoticed : condition;
		return `${mark.machine}，${machine.kind[mark.shape]}，${machine.head(mark)}${rest && `，${rest}`}`;
	},
	trouble(marks: readonly MachineMark[]): string {
		const names = listSome(marks.map(({ machine }) => machine));
		const { state, condition, availability, away, isFormer, isUnwatched } = marks[0]!;
		const all = marks.length === 1 ? '' : '都';
		if (isFormer && state === 'down') return `集群仍然列出 ${names}以前的节点，状态为 Down。`;
		const yet = isUnwatched ? '' : '，但集群里记录的状态还没有更新';
		if (away === 'left') return `${names}${all}已离开集群${yet}。`;
		if (away === 'cut') return `${names}${all}联系不到领导者${yet}。`;
		if (condition !== 'up') {
			const what = {
				down: `${names}上的 Docker ${all}没有运行`,
				off: `${names}${all}断电了`,
				paused: `${names}${all}已暂停`,
				locked: `${names}${all}已锁定，需要解锁密钥`
			}[condition];
			return state === 'ready' && !isUnwatched ? `${what}，但集群里的状态还没有更新。` : `${what}。`;
		}
		if (state !== 'ready') return `${names}${all}被标记为 ${stateOf(marks[0]!)}。`;
		if (availability === 'drain') return `${names}${all}处于 Drain 状态，不运行任何任务。`;
		return availability === 'pause' ? `${names}${all}处于 Pause 状态，不接受新任务。` : '';
	}
};
