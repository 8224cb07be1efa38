import { isUnnoticed, type MachineMark } from '../../../core/view/machine-mark.ts';
import type { ClusterTexts } from '../../en/cluster.ts';
import { stateOf } from '../../../core/view/text/common.ts';
import { listSome } from './phrases.ts';

export const machine: ClusterTexts['machine'] = {
	kind: { manager: '管理节点', worker: '工作节点' },
	leader: ['管理节点，领导者', '领导者'],
	all: '机器',
	split: '网络分区',
	notInSwarm: '不在集群中',
	joining: '正在尝试加入',
	former: '旧记录',
	condition: { up: '', down: 'Docker 已停止', off: '断电', paused: '已暂停', locked: '已锁定' },
	away: { '': '', left: '已离开集群', cut: '网络断开', other: '在另一个集群中', alone: '所在集群已没有管理节点' },
	unnoticed: '集群还没有发现',
	broken: { disk: '磁盘已满', clock: '时钟不准', port: '端口被封锁' },
	head(mark: MachineMark): string {
		return [machine.state(mark), ...(mark.troubles ?? []).map((trouble) => machine.broken[trouble])].join('，');
	},
	state(mark: MachineMark): string {
		const problem = machine.condition[mark.condition] || machine.away[mark.away];
		if (mark.state === 'none') return problem || (mark.instead === 'joining' ? machine.joining : machine.notInSwarm);
		if (isUnnoticed(mark)) return `${stateOf(mark)}，但${problem}`;
		const words = [stateOf(mark)];
		if (mark.manager !== '') words.push(mark.manager);
		if (mark.availability !== 'active') words.push(mark.availability === 'drain' ? 'Drain' : 'Pause');
		if (mark.instead) words.push(mark.instead === 'other' ? machine.away.other : machine.joining);
		else if (mark.isFormer) words.push(machine.former);
		return words.join('，');
	},
	label(mark: MachineMark): string {
		const condition = mark.state === 'down' && mark.condition !== 'down' ? machine.condition[mark.condition] : '';
		const rest = isUnnoticed(mark) ? machine.unnoticed : condition;
		return `${mark.machine}，${machine.kind[mark.shape]}，${machine.head(mark)}${rest && `，${rest}`}`;
	},
	trouble(marks: readonly MachineMark[]): string {
		const names = listSome(marks.map(({ machine }) => machine));
		const { state, condition, availability, away, isFormer } = marks[0]!;
		const all = marks.length === 1 ? '' : '都';
		if (isFormer && state === 'down') return `集群仍然列出 ${names}以前的节点，状态为 Down。`;
		if (away === 'left') return `${names}${all}已离开集群，但集群还没有发现。`;
		if (away === 'cut') return `${names}${all}联系不到领导者，但集群还没有发现。`;
		if (condition !== 'up') {
			const what = {
				down: `${names}上的 Docker ${all}没有运行`,
				off: `${names}${all}断电了`,
				paused: `${names}${all}已暂停`,
				locked: `${names}${all}已锁定，需要解锁密钥`
			}[condition];
			return state === 'ready' ? `${what}，但集群还没有发现。` : `${what}。`;
		}
		if (state !== 'ready') return `${names}${all}被标记为 ${stateOf(marks[0]!)}。`;
		if (availability === 'drain') return `${names}${all}处于 Drain 状态，不运行任何任务。`;
		return availability === 'pause' ? `${names}${all}处于 Pause 状态，不接受新任务。` : '';
	}
};
