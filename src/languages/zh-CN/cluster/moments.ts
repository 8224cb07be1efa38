import type { EventOf } from '../../../core/view/moments/story.ts';
import { serviceDetail } from '../../../core/view/text/trace-texts.ts';
import type { moments as english } from '../../en/cluster/moments.ts';
import { lasting, list, listSome } from './phrases.ts';

/** Lists tasks for use before a Chinese word. */
const someTasks = (names: readonly string[]): string =>
	names.length <= 4 ? `${list(names)} ` : `${names.slice(0, 3).join('、')} 等 ${names.length} 个任务`;

function desiredState({ service: { name, mode, replicas }, what, detail }: EventOf<'service.change'>): string {
	if (what === 'rolled back') return `${name} 恢复之前的设置`;
	if (what === 'updated') {
		const { image } = serviceDetail(detail);
		return image ? `${name} 使用 ${image}` : `${name} 的新设置`;
	}
	return mode.startsWith('global') ? `每个节点都运行 ${name}` : `${name} 有 ${replicas} 个副本`;
}

export const moments: typeof english = {
	open: '逐步回看',
	openLong: '逐步回看刚才发生的事',
	previous: '上一个时刻',
	next: '下一个时刻',
	position: (n, of) => `${n} / ${of}`,
	statements: {
		event: (_, event) => [event, ''],
		'under leader': ({ leader }, event) => [event, `，当时的领导者是 ${leader}`],
		'failed round': ({ candidate, granted, needed, isFirst }) =>
			isFirst
				? ['第一轮选举失败了', `：${candidate} 需要 ${needed} 票，只得到 ${granted} 票`]
				: [`${candidate} 没能赢得选举`, `：它需要 ${needed} 票，只得到 ${granted} 票`],
		timeout: ({ candidate, term }) => [
			`${candidate} 的选举计时器到期了`,
			`，它一直没收到领导者的心跳，于是成为任期 ${term} 的候选者`
		],
		asked: ({ candidate, peers, unreached }) => [
			`${candidate} 先投了自己一票，再请求 ${listSome(peers)}为它投票`,
			unreached.length > 0 ? `，但联系不上 ${listSome(unreached).trimEnd()}` : ''
		],
		voted: ({ candidate, voters, needed }) => [
			`${listSome(voters)}把票投给了 ${candidate}`,
			`，加上它自己的一票共 ${needed} 票，已经过半`
		],
		elected: ({ followers }, event) => [event, followers.length > 0 ? `，${listSome(followers)}开始跟随它` : ''],
		forwarded: ({ leader }, event) => [event, `，命令被转发给领导者 ${leader}`],
		stored({ event: change, leader, followers }, event) {
			const copied = followers.length > 0 ? `，并复制给 ${listSome(followers).trimEnd()}` : '';
			if (change.type === 'node.spec') return [event, `：${leader} 保存了这项修改${copied}`];
			return [`${leader} 保存了新的期望状态`, `（${desiredState(change)}）${copied}`];
		},
		created: ({ leader, tasks, isReplacement }) => [
			isReplacement
				? `${leader} 创建了新任务来接替 ${someTasks(tasks).trimEnd()}`
				: `${leader} 创建了${tasks.length === 1 ? `任务 ${tasks[0]}` : ` ${tasks.length} 个任务`}`,
			'，以达到期望状态'
		],
		running: ({ others }, event) => [event, others > 0 ? `，另外 ${others} 个新任务也已经在运行` : ''],
		started: ({ service, count }) => [`${service ? `${service} 的 ` : ''}${count} 个新任务都在运行`, ''],
		silent: ({ leader, nodes }) => [`${leader} 收不到 ${listSome(nodes)}的心跳`, '，但它继续等待，暂时不替换任何任务'],
		down: ({ leader, nodes, afterMs }) => [
			`${leader} 把 ${listSome(nodes)}标记为 Down`,
			`，这时已经过去了 ${lasting(afterMs)}`
		],
		moved: ({ nodes, count }) => [
			`${listSome(nodes)}的状态是 Down`,
			`，原来的 ${count} 个任务已由其他节点上的新任务接替`
		],
		replacing: ({ tasks, kept, isStartFirst }) => [
			isStartFirst
				? `更新先为 ${someTasks(tasks)}创建了新任务，旧任务继续运行`
				: `更新先让 ${someTasks(tasks)}停止，并创建了接替的新任务`,
			kept > 0 ? `，其余 ${kept} 个任务暂时不动` : ''
		],
		replaced: ({ task, node }) => [`新的 ${task} 运行起来了`, `，它在 ${node} 上`],
		next: ({ task }) => [`这之后，更新才轮到 ${task}`, ''],
		updated: ({ service, count, image, isRollback }) => [
			`${isRollback ? '回滚' : '更新'}已经替换了 ${service} 的 ${count} 个任务`,
			`，新任务正在运行${image ? ` ${image}` : ''}`
		],
		sent: ({ client, address, machine }) => [
			`${client ? `${client} ` : '你的浏览器'}向 ${address} 发送了请求`,
			machine === '' || address.startsWith(machine) ? '' : `，由 ${machine} 接收`
		],
		balanced: ({ machine, service, task, count }) => [
			`${machine} 上的路由网格选中了 ${task}`,
			count === 1 ? `，它是 ${service} 唯一的任务` : `，${service} 的 ${count} 个任务这次轮到它`
		],
		crossed: ({ from, to, task }) => [
			from === to ? `请求留在了 ${from}` : `请求经过 ingress 网络，从 ${from} 到达 ${to}`,
			`，${task} 就在那里运行`
		],
		passed: ({ from, to, machine }) => [
			`${from} 把请求转发给 ${to}`,
			machine === '' || machine === to || machine === from ? '' : `，它在 ${machine} 上`
		]
	},
	arrows: {
		'no heartbeat': '没有心跳',
		'vote?': '请投我一票',
		'no answer': '没有回应',
		yes: '同意',
		no: '拒绝',
		heartbeat: '我是领导者',
		command: '你的命令',
		entry: '请保存',
		assignment: '运行这个任务'
	},
	tags: {
		timer: '计时器到期',
		new: '新任务',
		old: '旧任务',
		pulled: '镜像已拉取',
		running: '运行中',
		down: 'Down',
		picked: '选中',
		command: '在这里执行'
	}
};
