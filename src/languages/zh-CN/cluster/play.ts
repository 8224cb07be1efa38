import type { GoalShape } from '../../../core/lesson/lesson-types.ts';
import type { ClusterTexts } from '../../en/cluster.ts';
import { listSome } from './phrases.ts';

const amount = ({ wanted, orMore }: GoalShape): string => `${orMore ? '至少 ' : ''}${wanted} 个`;

export const play: ClusterTexts['play'] = {
	move(move) {
		switch (move.kind) {
			case 'request':
				return `向 ${move.machine}:${move.port} 发一个请求`;
			case 'scale':
				return `给 ${move.service} ${move.to > move.from ? '增加' : '减少'}一个副本`;
			case 'power':
				return move.turnsOn ? `恢复 ${move.machine} 的供电` : `切断 ${move.machine} 的电源`;
			case 'split':
				return `断开 ${listSome(move.machines)} 与其他机器的网络`;
			case 'heal':
				return '恢复网络';
			case 'visitors':
				return move.perSecond === 0 ? '停止访客' : `每秒来 ${move.perSecond} 个访客`;
		}
	},
	tapAgain: (move) => `再点一下：${move}`,
	ran: '已执行',
	ranOwn: '已执行 Swarmlab 专用的命令',
	noMachine: '现在没有机器能执行这条命令。',
	next: '下一个',
	dial: {
		name: (port) => `${port} 端口的访客`,
		label: (rate) => (rate === 0 ? '访客：无' : `访客：每秒 ${rate} 个`),
		brief: (rate) => (rate === 0 ? '访客' : `每秒 ${rate} 个`)
	},
	keys: {
		brief: [
			['↑ ↓', '切换机器'],
			['← →', '行内移动'],
			['Enter', '菜单或按钮'],
			['Alt+J', '终端']
		],
		spoken: '按上下键切换机器，按左右键在一行内移动。按 Enter 打开菜单或按下按钮，按 Alt+J 转到终端。'
	},
	pick: '选一个',
	here: '这台',
	side: (index) => `${String.fromCharCode(65 + index)} 侧`,
	choose: (name) => `预测 ${name}`,
	sideOf: (machine, others) => `${machine} 所在的一侧（还有 ${others.join('、')}）`,
	guess: ['你的预测'],
	why: (age) => (age ? `原因（${age}）` : '原因'),
	placing: (task) => [`分配 ${task} 之前`, `${task} 之前`, '原因'],
	happened: ['就是它'],
	about: (name, words) => `${name}：${words}`,
	past: (verdict) => verdict.replace(/已有/g, '当时有'),
	tied: (wordings) => [...wordings.slice(0, 2).map((one) => `${one}，条件相同`), '并列'],
	turn: {
		turn: ['这次轮到它', '轮到它'],
		kept: ['到它的连接还开着', '同一条连接'],
		unknown: ['也有可能，你还不知道轮询顺序', '也有可能'],
		other: ['这次没轮到它', '没轮到'],
		absent: ['不在这个端口的名单里', '不在名单里']
	},
	managers(own, all) {
		const verdict = own > all / 2 ? '过半数' : '不过半数';
		return [`${all} 个管理节点中有 ${own} 个，${verdict}`, `${own}/${all}，${verdict}`, `${own}/${all}`];
	},
	reason: (machine, { wordings, isRight, isGuess }) =>
		`${machine}${isGuess && isRight !== undefined ? '（你的预测）' : ''}：${wordings[0]}${isRight ? '。选它算对' : ''}`,
	goalHeading: '目标',
	shape(shape) {
		if (shape.kind === 'empty') return ['不运行任务', '无任务'];
		const name = shape.kind === 'managers' ? '管理节点' : shape.service;
		if (shape.wanted === 0) return [`没有 ${name}`];
		return [`${amount(shape)}${shape.kind === 'managers' ? '' : ' '}${name}`, name];
	},
	goal(shape) {
		const { kind, service, node, present } = shape;
		const wanted = {
			tasks: `${node} 上运行 ${service} 的任务，${amount(shape)}`,
			empty: `${node} 上不运行任务`,
			managers: `${amount(shape)}管理节点`
		};
		return `目标：${wanted[kind]}。现在有 ${present} 个。`;
	}
};
