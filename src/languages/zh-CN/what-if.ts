import type { WhatIfTexts } from '../en/what-if.ts';
import { lasting, list } from './cluster/phrases.ts';
import { volumes } from './cluster/volumes.ts';

const named = (names: readonly string[]): string => list(names.map((name) => `\`${name}\``));

export const whatIf: WhatIfTexts = {
	waiting: '正在克隆的集群上尝试…',
	failed: '没能在克隆的集群上完成这次尝试。',
	label: '在克隆的集群上看看会发生什么',
	title: '在克隆的集群上假设：',
	before: '这是集群现在的样子。',
	answer: '结果',
	consequences: {
		refused: ({ error }) => `Docker 会拒绝：\`${error}\``,
		emptied: ({ service, left: { content, where } }) =>
			`\`${service}\` 重新启动后是空的，原来的 ${content.rows ? `${content.rows} 行数据` : volumes.content(content)}留在了 \`${where}\` 上。`,
		otherData: ({ service }) => `\`${service}\` 恢复运行后，会缺少现在的一部分数据。`,
		lostKeys: ({ service, lost }) => `\`${service}\` 有 ${lost} 个键还没存盘，会丢失。`,
		noQuorum: () => '管理节点会失去法定人数，之后既不能修改服务，也不能重新调度任务。',
		quorumGap: ({ ms }) => `管理节点会失去法定人数，大约 ${lasting(ms)}后恢复。`,
		short: ({ service, has, had, isPending }) =>
			`${isPending ? '没有其他合适的节点，' : ''}\`${service}\` ${has === 0 ? '会一直停着' : `的 ${had} 个副本只剩 ${has} 个`}。`,
		silent: ({ sites }) => `访问 ${named(sites)} 会一直失败。`,
		containers: ({ names }) => `容器 ${named(names)} 不会再启动。`,
		quorum: ({ electionMs }) =>
			`管理节点仍有法定人数${electionMs > 1000 ? `，大约 ${lasting(electionMs)}后选出新的领导者` : ''}。`,
		moved: ({ services, nodes }) => `${named(services)} 会在 ${named(nodes)} 上启动新任务。`,
		returned: ({ services, machine }) => `${named(services)} 会在 \`${machine}\` 上重新启动。`,
		global: ({ services }) => `${named(services)} 在其他节点上照常运行。`,
		unused: ({ machine }) => `\`${machine}\` 上没有任务。`,
		requests: ({ failed, ms }) =>
			failed === 0 ? '没有请求失败。' : `访客有 ${failed} 个请求失败${ms >= 1000 ? `，集中在 ${lasting(ms)}内` : ''}。`
	},
	space: ''
};
