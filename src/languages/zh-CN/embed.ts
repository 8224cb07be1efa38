import type { EmbedTexts } from '../en/embed.ts';

export const embed: EmbedTexts = {
	reset: '重置',
	resetWhat: '重启所有机器，从头开始',
	resetTitle: '要重置这个实验吗？',
	resetText: '重置后会换成全新的机器，你在现有机器上做的所有操作都会丢失，而且无法撤销。',
	resetNo: '取消',
	share: '分享',
	shareWhat: '复制链接，打开就能看到当前的操作',
	fullPage: '完整页面',
	fullPageWhat: '在单独的页面中打开本实验',
	sandbox: 'Docker Swarm 沙盒',
	report: '报告',
	stopped: '模拟出错，已经停止。点击“重置”可以重新开始。',
	notCounted: '你可以随意操作，但学习平台不会记录这一次的成绩。',
	noMachine: (unknown, machines) => `没有名为 ${unknown.join('、')} 的机器。本实验的机器有：${machines.join('、')}。`
};
