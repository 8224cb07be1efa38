import type { TurnTexts } from '../en/turn.ts';

export const turn: TurnTexts = {
	title: '轮到你了',
	done: '已完成',
	progress: (done, all) => `已完成 ${done}/${all}`,
	finished: (task) => `已完成：${task}`,
	terminal: (machine) => `打开 ${machine} 的终端`,
	file: (file, machine) => `打开 ${machine} 上的 ${file}`,
	show: { command: '显示命令', commands: '显示命令', change: '显示改法' },
	hide: { command: '收起命令', commands: '收起命令', change: '收起改法' }
};
