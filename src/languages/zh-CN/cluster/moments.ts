import type { EventOf } from '../../../core/view/moments/story.ts';
import { serviceDetail } from '../../../core/view/text/trace-texts.ts';
import type { moments as english } from '../../en/cluster/moments.ts';
import { lasting, list, listSome } from './phrases.ts';

/** Lists tasks for use before a Chinese word. */
const someTasks = (names: readonly string[]): string =>
	names.length <= 4 ? `${list(names)} ` : `${names.slice(0, 3).join('、')} 等 ${names.length} 个任务`;

/** Returns what a change sets, in brackets, or '' if there's nothing short to say. */
function newSettings({ service: { mode, replicas }, what, detail }: EventOf<'service.change'>): string {
	if (what === 'rolled back') return '（恢复成上一版）';
	const { image } = serviceDetail(detail);
	if (what === 'updated') return image ? `（使用 ${image}）` : '';
	return mode.startsWith('global') ? '（每个节点一个副本）' : `（${replicas} 个副本）`;
}

const ROLES = { manager: '管理节点', worker: '工作节点' };

export const moments: typeof english = {
	open: '逐步回看',
	openLong: '逐步回看刚才发生的事',
	save: '保存为 GIF 动图',
	previous: '上一个时刻',
	next: '下一个时刻',
	position: (n, of) => `${n} / ${of}`,
	later: (ms) => `${lasting(ms)}后`,
	spedUp: (ms) => `快进 ${lasting(ms)}`,
	leftOut: (n) => `略过 ${n} 条命令`,
	statements: {
		event: (_, event) => [event, ''],
		'under leader': ({ leader }, event) => [event, `，当时的领导者是 ${leader}`],
		'failed round'({ candidate, granted, needed, which }) {
			const votes = `需要 ${needed} 票，只得到 ${granted} 票`;
			if (which === 'last') return [`${candidate} 没能赢得选举`, `：它${votes}`];
			return which === 'first'
				? ['第一轮选举失败了', `：${candidate} ${votes}`]
				: ['集群凑不够法定人数', `：${candidate} 要当选${votes}`];
		},
		timeout: ({ candidate, term }) => [
			`${candidate} 的选举计时器到期了`,
			`，它一直没收到领导者的心跳，即将发起任期 ${term} 的选举`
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
		'elected after': ({ leader, hadQuorum }, event) => [
			event,
			`，${hadQuorum ? '这引发了一次选举' : '集群重新达到法定人数'}：${leader} 成为领导者`
		],
		'no quorum': ({ running, of, needed }) => [
			'集群失去了法定人数',
			of === 1
				? '：唯一的管理节点不可用'
				: `：${of} 个管理节点里需要 ${needed} 个，现在${running === 0 ? '一个也没有' : `只有 ${running} 个`}`
		],
		unanswered: ({ leader, silent, reached, needed }) => [
			`${leader} 收不到 ${listSome(silent)}的回应`,
			`，法定人数是 ${needed}，算上它自己却只剩 ${reached} 个管理节点`
		],
		overtaken: ({ leader, from, term }) => [
			`${leader} 不再担任领导者`,
			`，因为${from ? ` ${from} ` : '另一个管理节点'}已经进入任期 ${term}`
		],
		'caught up': ({ task, node }) => ['有了新的领导者，才能再启动任务', `：${task} 正在 ${node} 上运行`],
		founded: ({ node }) => [`${node} 创建了一个新集群`, '，它是唯一的管理节点，所以也是领导者'],
		ready: ({ node, takesTasks }) => [`${node} 的状态是 Ready`, takesTasks ? '，它自己也可以运行任务' : ''],
		applied: ({ node }) => [`${node} 申请加入集群`, ''],
		admitted: ({ node, role }) => [`领导者接受了 ${node}`, `，并为它签发了${ROLES[role]}的证书`],
		joined: ({ node, role, takesTasks }) => [
			`${node} 已作为${ROLES[role]}加入集群`,
			takesTasks ? '，领导者可以给它分配任务了' : ''
		],
		certified: ({ nodes }) => [`${listSome(nodes)}拿到了管理节点的证书`, '，证书由领导者签发'],
		'in raft': ({ nodes, leader, managers, needed }) => [
			`${listSome(nodes)}成为管理节点，并复制了 ${leader} 的日志`,
			`，现在共有 ${managers} 个管理节点，法定人数是 ${needed}`
		],
		forwarded: ({ leader }, event) => [event, `，命令被转发给领导者 ${leader}`],
		stored({ event: change, leader, followers }, event) {
			const copied = followers.length > 0 ? `，并复制给 ${listSome(followers).trimEnd()}` : '';
			if (change.type === 'node.spec') return [event, `：${leader} 保存了这项修改${copied}`];
			return [`${leader} 记下了 ${change.service.name} 的新配置`, `${newSettings(change)}${copied}`];
		},
		created: ({ tasks, isReplacement }) => [
			isReplacement
				? `领导者创建了新任务来接替 ${someTasks(tasks).trimEnd()}`
				: `领导者创建了${tasks.length === 1 ? `任务 ${tasks[0]}` : ` ${tasks.length} 个任务`}`,
			'，让副本数符合期望'
		],
		pulled: ({ task }, event) => [event, `，供 ${task} 使用`],
		running: ({ others }, event) => [event, others > 0 ? `，另外 ${others} 个新任务也已经在运行` : ''],
		started: ({ service, count }) => [`${service ? `${service} 的 ` : ''}${count} 个新任务都在运行`, ''],
		surplus: ({ service, tasks, replicas }) => [
			`领导者决定停止 ${someTasks(tasks).trimEnd()}`,
			replicas === 0 ? `，因为 ${service} 不再需要副本` : `，因为 ${service} 只需要 ${replicas} 个副本`
		],
		dismissed: ({ nodes, count }) => [`领导者通知 ${listSome(nodes)}停止 ${count} 个任务`, ''],
		'scaled down': ({ service, count, replicas, isDone }) => [
			`${service} 的 ${count} 个任务${isDone ? '已经' : '正在'}停止`,
			replicas === 0 ? '，一个也不保留' : `，保留 ${replicas} 个`
		],
		silent: ({ nodes }) => [`领导者收不到 ${listSome(nodes)}的心跳`, '，但它继续等待，暂时不替换任何任务'],
		down: ({ nodes, afterMs }) => [`领导者把 ${listSome(nodes)}标记为 Down`, `，这时已经过去了 ${lasting(afterMs)}`],
		moved: ({ nodes, count }) => [
			`${listSome(nodes)}的状态是 Down`,
			`，原来的 ${count} 个任务已由其他节点上的新任务接替`
		],
		replacing: ({ tasks, kept, isStartFirst }) => [
			isStartFirst
				? `先创建新任务，${someTasks(tasks)}暂时继续运行`
				: `先停掉 ${someTasks(tasks).trimEnd()}，再创建新任务接替${tasks.length === 1 ? '它' : '它们'}`,
			kept > 0 ? `，其余 ${kept} 个任务暂时不动` : ''
		],
		replaced: ({ task, node }) => [`新的 ${task} 已在 ${node} 上运行`, ''],
		next: ({ task }) => [`然后才轮到 ${task}`, ''],
		updated: ({ service, count, image, isRollback }) => [
			`${service} 的${count === 1 ? '任务已' : ` ${count} 个任务已全部`}${isRollback ? '回滚' : '更新'}`,
			image ? `，现在运行的是 ${image}` : ''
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
		command: '转发命令',
		entry: '请保存',
		term: '我的任期更高',
		log: '请复制日志',
		join: '申请加入',
		certificate: '签发证书',
		stop: '停止任务'
	},
	tags: {
		timer: '计时器到期',
		new: '新任务',
		old: '旧任务',
		pulled: '镜像已拉取',
		killed: '被终止',
		surplus: '多余',
		down: '标记为 Down',
		picked: '轮到它',
		command: '执行命令',
		stored: '已保存修改',
		founder: '创建了集群',
		ready: '已就绪',
		joined: '已加入',
		asking: '请投我一票',
		majority: '票数过半',
		'no majority': '没有过半',
		'was leader': '原来的领导者',
		'stepped down': '已卸任',
		lost: '刚刚失联',
		back: '已恢复',
		'new manager': '新管理节点'
	}
};
