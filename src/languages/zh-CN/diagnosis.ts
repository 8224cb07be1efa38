import type { DiagnosisTexts } from '../en/diagnosis.ts';
import { reason, siteName } from './cluster/visit-events.ts';

/** Adds the space that separates Chinese from a name. */
const spaced = (clause: string): string => (/^[`\w]/.test(clause) ? ` ${clause}` : clause);

export const diagnosis: DiagnosisTexts = {
	facts: {
		off: (name) => `${name} 已关机`,
		rebooting: (name) => `${name} 正在重启`,
		frozen: (name) => `${name} 被冻结了`,
		noDocker: (name) => `${name} 上的 Docker 没有运行`,
		locked: (name) => `${name} 处于锁定状态`,
		left: (name) => `${name} 已经不在集群里`,
		noStack: (name) => `stack ${name} 被删除了`,
		noService: (name) => `服务 ${name} 被删除了`,
		noContainer: (name) => `容器 ${name} 没有运行`,
		noNetwork: (name) => `网络 ${name} 被删除了`,
		noSecret: (name) => `secret ${name} 被删除了`,
		noConfig: (name) => `config ${name} 被删除了`,
		noFile: (name) => `文件 ${name} 不见了`,
		constraint: (_, constraints) => `没有节点满足 ${constraints}`,
		resources: (_name, _, { detail }) =>
			`符合条件的节点都没有足够的${detail === 'cpus' ? ' CPU ' : detail === 'memory' ? '内存' : '资源'}可以预留`,
		hostPort: (_name, _, { detail }) => `符合条件的节点上，${detail} 端口都被占用了`,
		maxReplicas: (_name, _, { detail }) => `符合条件的节点都达到了每个节点 ${detail} 个副本的上限`,
		noImage: (_, image) => `节点拉取不到镜像 ${image}`,
		error: (_, error) => `最近一次的报错是 ${error}`,
		exits: () => '它的程序启动后很快就退出了',
		unhealthy: () => '它们没有通过健康检查',
		otherPort: (name, _, { detail }) => `${name} 监听的是 ${detail} 端口`,
		drained: (name) => `${name} 已被排空`,
		paused: (name) => `${name} 已暂停接收新任务`,
		demoted: (name) => `${name} 不再是管理节点`,
		promoted: (name) => `${name} 现在是管理节点`,
		labelled: (name, label) => `${name} 现在带有 ${label} 标签`,
		unlabelled: (name, label) => `${name} 上已经没有 ${label} 标签`,
		diskFull: (name) => `${name} 的磁盘满了`,
		blocked: (name, _, { detail }) => `${name} 的防火墙拦截了${detail === '0' ? '加密流量' : ` ${detail} 端口`}`,
		cut: (name, other) => `${name} 和 ${other} 之间的连接断了`,
		isolated: (name) => `${name} 联系不上集群的领导者`,
		joining: (name) => `${name} 无法加入集群`,
		scaledToZero: (name) => `${name} 的副本数是 0`,
		containerPaused: (name) => `容器 ${name} 被暂停了`,
		detached: (name, network) => `${name} 已经不在 ${network} 网络里`,
		unpublished: (name, _, { detail }) => `${name} 不再发布 ${detail} 端口`,
		unplaced: (name) => `${name} 有任务无法调度`,
		stranded: (name) => `${name} 的任务都不可用了`,
		failing: (name) => `${name} 的任务运行失败`,
		updatePaused: (name) => `${name} 的更新暂停了`,
		unreached: (name, host) => `${name} 访问 ${host} 失败`,
		apart: (name, other) => `${name} 和 ${other} 不在同一个网络里`,
		unknownName: (name, unknown) => `${name} 所在的网络里没有 ${unknown} 这个名字`,
		request: (_name, _, { name }) => `访问${siteName(name)} 失败`,
		reason: (_name, _, fact) => reason(fact.reason!).trim(),
		noLeader: () => '集群没有可用的领导者',
		split: (_, side) => `${side} 和其他机器之间出现了网络分区`,
		offline: () => '集群连不上互联网',
		registryDown: () => '镜像仓库不可用'
	},
	chain: ([symptom, cause, ...deeper]) => [
		`${symptom}${cause ? `，因为${spaced(cause)}` : ''}。`,
		...(deeper.length > 0 ? [`这又是因为${spaced(deeper.join('：'))}。`] : [])
	],
	input: (kind, input, isOwn = true) =>
		kind === 'error' || kind === 'exits' || kind === 'unhealthy'
			? `自从${isOwn ? '你' : '有人'}执行 ${input}，新任务就没有稳定运行过。`
			: `起因是${isOwn ? '你' : '有人'}执行了 ${input}。`,
	began: (input, isOwn = true) => `这是在${isOwn ? '你' : '有人'}执行 ${input} 之后出现的。`,
	at: (input, time) => `${input}（${time} 那次）`,
	space: '',
	why: '为什么？',
	whyLong: '为什么？查看哪里出了问题',
	title: '哪里出了问题',
	more: (count) => `另外还有 ${count} 个问题。`,
	show: '指给我看',
	goBack: '回到那之前',
	undoes: (first, later) => `这还会撤销 ${first}${later > 0 ? ` 等 ${later + 1} 个操作` : ''}。`,
	keeps: (files, needsCheck, isOwn = true) =>
		files.length > 0
			? `${isOwn ? '你' : ''}对 ${files.join('、')} 的修改会保留${needsCheck ? '，再试之前请先检查一遍' : ''}。`
			: '',
	kept: '之后你还可以回到现在的状态。'
};
