import type { PuzzleTexts } from '../en/puzzle.ts';
import { list } from './cluster/phrases.ts';

export const puzzle: PuzzleTexts = {
	goals: {
		data: ({ service }) => `\`${service}\` 找回了原来的数据`,
		quorum: () => '管理节点达到法定人数',
		port: ({ port, service }) => `通过 ${port} 端口能正常访问 \`${service}\``,
		replicas: ({ service, count, image }) => `\`${service}\` 有 ${count} 个 \`${image}\` 副本在运行`,
		node: ({ machine }) => `\`${machine}\` 已就绪，可以接收任务`
	},
	shortfalls: {
		gone: () => '这个服务不存在。',
		otherProgram: () => '服务启动了，但运行的不是原来的程序。',
		stopped: () => '服务没有运行，或者启动后又退出了。',
		otherData: () => '服务在运行，但没有原来的数据。',
		unpublished: () => '服务没有发布这个端口。',
		hostMode: () => '原来每个节点都开放这个端口，现在只有运行任务的节点才开放。',
		otherPage: () => '服务有响应，但返回的不是原来的页面。',
		silent: () => '访问这个端口仍然会失败。',
		leaderless: () => '现在还达不到。',
		idle: () => '它还不能接收任务。',
		running: ({ has }) => (has === 0 ? '一个副本都没有运行。' : `只有 ${has} 个副本在运行。`),
		emptySwarm: ({ services }) => `这是一个新集群，里面没有 ${list(services.map((name) => `\`${name}\``))}。`,
		unsteady: () => '时好时坏，不能一直保持正常。'
	},
	make: {
		title: '作为谜题分享',
		searching: '正在查找哪些东西原来是正常的…',
		failed: '没能生成谜题。',
		nothing:
			'没有发现原来正常、现在坏了的东西，或者它自己就会恢复。先部署一个服务，等它运行起来，再制造故障，然后回到这里。',
		choose: '下面这些原来正常，现在不行了。要让对方修好哪些？',
		symptom: '用一句话描述对方会看到的现象',
		example: '商店从今天早上起就打不开了。',
		needsGoal: '请至少勾选一个目标。',
		needsSymptom: '请先写一句话。',
		hidden: '对方修好或者放弃之后，才能看到你执行过的命令。',
		tryIt: '自己先试试',
		tryWhy: 'Swarmlab 无法判断这些目标能不能达成。',
		link: '复制链接',
		embed: '复制嵌入代码',
		copied: { link: '链接已复制。', embed: '嵌入代码已复制。' },
		tooLong: '这道谜题太长，放不进链接，请发送文件。对方在菜单里选择“打开文件”就能打开。',
		file: '保存谜题',
		fileName: 'swarmlab-puzzle.json',
		close: '关闭'
	},
	kind: '别人分享的谜题',
	title: '集群出故障了',
	goalsTitle: '你的目标',
	veil: '图里只显示管理节点知道的情况。修好之后，你就能看到之前发生了什么。这道题不计分。',
	fixed: '我修好了',
	testing: '正在克隆的集群上测试你的修复…',
	notYet: '还没有修好。',
	solved: '修好了！你的修复通过了测试。',
	crashed: '测试没能运行，请再试一次。',
	giveUp: '放弃，看看发生了什么',
	happened: '你接手之前发生了什么',
	earlier: (n) => `出故障之前的 ${n} 个操作`,
	yours: '你做了什么'
};
