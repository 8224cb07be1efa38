import type { Hop } from '../../../core/trace-events.ts';
import type { ClusterTexts } from '../../en/cluster.ts';
import { replicas } from './replicas.ts';

const receiver = ({ to, port, service, name }: Hop): string =>
	!to ? service || name : to.kind === 'machine' ? `${to.name}:${port}` : `${to.machine} 上的 ${to.name}`;

const access: ClusterTexts['ingress']['access'] = {
	firewall: '防火墙',
	networks: { public: '公网', private: '内网', local: '局域网' },
	open: (ports, isUfwOnly) => `${isUfwOnly ? 'ufw ' : ''}放行：${ports.join(' ') || '无'}`,
	closed: (ports) => `拦截：${ports.join(' ') || '无'}`,
	blocks: (ports) => `防火墙拦截 ${ports.join(' ')}`,
	changed: (machines) => `${machines.join('、')} 的防火墙规则已修改`,
	on: '防火墙已开启',
	dockerUser: '防火墙对已发布端口的规则写在 DOCKER-USER 里。',
	none: '没有防火墙',
	swarmOpen: '集群端口已放行',
	rules: ({ open, closed, isUfwOnly, isOn }) =>
		open.length + closed.length > 0
			? `${access.open(open, isUfwOnly)}；${access.closed(closed)}`
			: isOn
				? access.on
				: access.none,
	verdict: (action, port) => `${{ pass: '放行', drop: '丢弃', reject: '拒绝' }[action]} ${port}`,
	bypasses: (chain) => `Docker 发布的端口会绕过防火墙（${chain}）。`,
	gate: ({ chain, action, port, bypasses }) =>
		`${chain ? `${chain} ` : '防火墙'}${access.verdict(action, port)} 端口的外部请求${bypasses ? `，绕过了 ${bypasses}` : ''}`,
	blockedOn: (machines) => `${machines.join('、')} 的防火墙不允许从外部访问它。`,
	caption: '网络和防火墙',
	head: ['机器', '网络', '网卡', '端口']
};

export const ingress: ClusterTexts['ingress'] = {
	access,
	name: '路由网格图',
	version: replicas.version,
	pressPort: '点击端口可以发送请求。',
	noTask: '没有任务',
	noService: { title: '还没有发布端口', text: '用 --publish 创建一个服务，就能在这里看到请求怎样到达它的任务。' },
	noSwarm: { title: '还没有集群', text: '有了集群才有路由网格。执行 docker swarm init 可以创建一个集群。' },
	nothingPublished: '还没有服务发布端口。',
	heads: { request: '请求发往', requests: '请求发往', visitors: '访客访问', port: '端口' },
	addresses: (n) => `${n} 个地址`,
	port: (port) => `${port} 端口`,
	leadsTo: ({ service, target, mode }) => `→ ${service}:${target}，${ingress.rules[mode]}`,
	unpublished: '没有服务发布这个端口。',
	others: ['其他任务', '其他'],
	otherPorts: '其他端口',
	pending: (names) => (names.length === 1 ? `${names[0]} 等待调度` : `${names.length} 个任务等待调度`),
	starting: (names) => `${names.length === 1 ? `${names[0]} ` : `${names.length} 个任务`}还在启动，端口暂未开放。`,
	overlay: (name) => [`覆盖网络 ${name}`, `网络 ${name}`, name],
	key: {
		count: (n, isTotal) => `×${n}：${isTotal ? '累计' : ''}响应 ${n} 次`,
		total: '任务上标的是累计响应次数。',
		earlier: '灰线：之前的请求'
	},
	nextConnection: '下一个连接',
	served: (n) => `响应 ${n} 次`,
	endedAgo: (age) => `请求发生在 ${age}。`,
	sentSeveral: (address) => `你向 ${address} 发送了多个请求`,
	sentTo: (addresses) => `你向 ${addresses} 个地址发送了请求`,
	lost: '数据包丢失',
	exposed: '陌生人也能连上',
	entries: {
		balancer: '负载均衡器会跳过连不上的节点。',
		addresses: '访客会跳过连不上的地址。'
	},
	burst: {
		total: ({ results: { length }, connections, isTail }) =>
			`${isTail ? '最近 ' : ''}${length} 个请求，${connections === 1 ? '共用' : '用了'} ${connections} 个连接`,
		answers: ({ by, count }) => `${by} 响应 ${count} 次`,
		spread: ({ answers, results }) =>
			answers.length > 0
				? `${results.filter((one) => one === 'answered').length} 个请求分给了 ${answers.length} 个任务`
				: '',
		failures: ({ failure, count }) =>
			['unreachable', 'no answer'].includes(failure)
				? `${count} 个没有响应`
				: `${count} 个失败：${ingress.reasons[failure]}`,
		ports: ({ reached, missed }) => [
			...(reached.length > 0 ? [`能连上：${reached.join(' ')}`] : []),
			...(missed.length > 0 ? [`连不上：${missed.join(' ')}`] : [])
		],
		brief: (failed, all) => `${all} 个中 ${failed} 个失败`
	},
	container: (image) => `${image} 容器`,
	rules: { ingress: '路由网格', host: 'host 模式', container: 'docker run -p', '': '' },
	onPort: (port) => `${port} 端口`,
	answers: (n) => `响应了 ${n} 个请求`,
	choose: '要显示的请求或端口',
	moreMachines: (n) => `另有 ${n} 台机器未显示`,
	answeredBy: (hop) => `响应来自 ${receiver(hop)}`,
	sentBy: (request) => `请求来自 ${request.from.machine}`,
	failed: (reason) => `失败：${reason}`,
	reasons: {
		closed: '端口未开放',
		'no task': '没有运行中的任务',
		unreachable: '无法连接',
		'not listening': '没有程序监听',
		overlap: '地址不可达',
		certificate: '证书不受信任',
		'too large': '数据包过大',
		ended: '已经停止',
		'no common network': '没有共同的网络',
		'unknown name': '无法解析名称',
		'no route': '没有路由',
		'no proxy route': '没有匹配的路由',
		'no server': '没有可用的后端',
		'refused login': '登录被拒绝',
		status: '返回错误页面',
		content: '页面内容不对',
		'no answer': '没有响应'
	},
	under: '等待响应',
	hasChanged: '这个请求之后，集群已经有了变化。',
	client({ by, from, program, entry }) {
		if (entry === 'balancer') return '负载均衡器';
		if (by === 'visitor' || by === 'browser') return by === 'visitor' ? '访客' : '浏览器';
		return from.kind === 'container' ? from.name : program || '客户端';
	},
	reply: (request) => `${ingress.client(request)}${request.status > 0 ? ` 收到 ${request.status}` : ''}`,
	total: (requests, failures) => `共有 ${requests} 个请求${failures > 0 ? `，${failures} 个失败` : ''}。`,
	publishes: ({ service, port, mode }) =>
		`${service} ${mode === 'host' ? '以 host 模式' : '通过路由网格'}发布了 ${port} 端口。`,
	notPublished: (port) => `没有服务发布 ${port} 端口。`,
	published({ service, port, target, mode }, open, nodes) {
		const where =
			open < nodes ? ` ${nodes} 个节点中的 ${open} 个` : nodes === 1 ? '唯一的节点' : `全部 ${nodes} 个节点`;
		return mode === 'host'
			? `${port} 端口只在运行 ${service} 的节点上开放，转发到它的 ${target} 端口。`
			: `${port} 端口在${where}上发布，转发到 ${service} 的 ${target} 端口。`;
	},
	hop(hop) {
		const { from, to, rule, order = [] } = hop;
		if (rule === 'container') return '';
		if (rule === 'host') return `在 host 模式下，${from.name} 的端口直接通向本机的任务。`;
		if (!rule) return `${from.name} ${hop.status > 0 ? '把请求转给了' : '接着访问'} ${receiver(hop)}。`;
		const turn = order.length > 1 ? `（轮转到 ${order.length} 个中的第 ${order.indexOf(to!.taskId) + 1} 个）` : '';
		const way = to!.machine === from.machine ? '' : `，并通过 ingress 网络把请求发往 ${to!.machine}`;
		return `${from.name} 的虚拟服务器选中了 ${to!.name}${turn}${way}。`;
	},
	answerOf({ path, failure, isWaiting, isVeiled }) {
		if (failure) return isVeiled ? ingress.lost : ingress.reasons[failure];
		if (isWaiting) return ingress.under;
		const hop = path.findLast(({ status }) => status > 0) ?? path.at(-1)!;
		return hop.to?.kind === 'container' ? `${hop.to.name}（${hop.to.machine}）` : receiver(hop);
	},
	rule({ path, hadReplica }) {
		const rule = path.findLast((hop) => hop.rule)?.rule;
		if (rule === 'ingress') return `通过路由网格发布${hadReplica ? '' : '，此节点没有任务'}`;
		return rule === 'host' ? '只在本节点开放' : rule ? '容器的端口' : '';
	},
	table: {
		caption: '请求',
		head: ['请求', '发往', '响应的任务', '路径', '端口', '时间'],
		ports: '发布的端口',
		portHead: ['节点', '端口', '任务', '下一个连接交给'],
		answers: '各任务响应的请求数',
		answerHead: ['任务', '节点', '响应次数'],
		portState: {
			open: '已发布',
			host: '开放，仅本节点',
			'host-elsewhere': '只在其他节点开放',
			none: '关闭',
			unknown: '还没试过',
			unpublished: '未发布'
		}
	}
};
