import { isUnnoticed, passedAll, rankedIn, roleOf, type ClassicTexts } from '../../../core/view/text/classic.ts';

export const classic: ClassicTexts = {
	name: { classic: 'Swarm 架构图', schedule: '调度图', discovery: '发现服务' },
	stopped: '已停止',
	yes: '是',
	no: '否',
	comma: '，',
	colon: '：',
	columns: { client: '客户端', swarm: 'Swarm', nodes: 'Docker 节点' },
	noManager: { title: '没有管理程序', text: '用 swarm manage 启动' },
	unnamed: '(unknown)',
	more: (n) => `+${n}`,
	managers: { caption: 'Swarm 管理程序', head: ['地址', '机器', '角色', '策略', '发现服务'] },
	nodes: {
		caption: 'Docker 节点',
		head: ['节点', '地址', 'Swarm 中的状态', 'Docker 是否运行', '是否已注册', '容器']
	},
	requests: { caption: '请求', head: ['编号', '请求', '来自', '管理程序', '节点', '状态码'] },
	underWay: '进行中',
	sentence(managers, nodes, known, flights) {
		if (managers === 0) return `没有 Swarm 管理程序在运行，${nodes} 个 Docker 节点各自独立。`;
		const what =
			known === nodes && nodes > 1
				? `知道全部 ${nodes} 个 Docker 节点`
				: known === 0
					? '还不知道任何 Docker 节点'
					: `知道 ${nodes} 个 Docker 节点中的 ${known} 个`;
		return `${managers} 个 Swarm 管理程序正在运行，${what}。${flights === 0 ? '' : `有 ${flights} 个请求正在处理。`}`;
	},
	managerLabel: (m) => `${m.machine} 上的 Swarm 管理程序 ${m.address}，${m.isRunning ? roleOf(m) : '已停止'}`,
	role: (m) => (m.isRunning ? roleOf(m) : '已停止'),
	nodeLabel: (n) =>
		`${n.name || '(unknown)'}，${n.address}，${n.state === 'unknown' ? 'Swarm 还不知道' : n.state}，${n.containers.length} 个容器`,
	nodeState: (n) => (n.state === 'unknown' ? 'Swarm 还不知道' : isUnnoticed(n) ? '已停止，尚未察觉' : n.state),
	request(line) {
		const to = line.nodes.length > 0 ? ` → ${line.nodes.join('、')}` : '';
		return `${line.from} → Swarm${to}，${line.status === 0 ? '进行中' : `状态码 ${line.status}`}`;
	},
	schedule: {
		request: '请求',
		asksNothing: '没有特别要求',
		node: '节点',
		rank: '排名',
		passed: '通过',
		stopped: '被排除',
		containers: '已有容器',
		noRoom: '资源不足',
		reserved: (amount) => `已预留 ${amount}`,
		last: '调度记录',
		none: '没有节点',
		softGivenUp: '没有节点满足所有要求，所以 Swarm 忽略了带 ~ 的可选要求。',
		moves: '原来的节点失联了，正在把它换到别的节点。',
		empty: { title: '还没有要调度的容器', command: '', text: '启动容器后，Swarm 会为它选择一个节点。' },
		ready: (strategy, filters) => `Swarm 会先用 ${filters.join('、')} 过滤节点，再按 ${strategy} 策略选出一个。`,
		caption(d) {
			const what = d.container || d.image;
			if (d.chosen === '') return `Swarm 没有为 ${what} 找到节点，提示“${d.error}”。`;
			const left = passedAll(d);
			if (left === 1) return `只有 ${d.chosen} 通过了过滤，所以 Swarm 为 ${what} 选择了它。`;
			const who = `${d.rows.length} 个节点${left === d.rows.length ? '都' : `中有 ${left} 个`}通过了过滤`;
			const { ranked, best } = rankedIn(d);
			const but = ranked < left ? `，但只有 ${ranked} 个有足够的资源` : '';
			if (best > 1) return `${who}${but}。其中 ${best} 个同样合适，Swarm 为 ${what} 选择了 ${d.chosen}。`;
			const how = { spread: '优先选空闲的节点', random: '随机挑选节点' }[d.strategy] ?? '优先选较满的节点';
			return `${who}${but}。${d.strategy} 策略${how}，为 ${what} 选择了 ${d.chosen}。`;
		},
		rowLabel(d, row) {
			const at = d.filters[row.passed];
			const host = `${row.node}，已有 ${row.containers} 个容器`;
			if (at !== undefined) return `${host}：被 ${at} 过滤器排除`;
			const rank = row.rank === 0 ? '资源不足' : `排名第 ${row.rank}`;
			return `${host}：通过所有过滤器，${rank}${row.isChosen ? '，被选中' : ''}`;
		},
		listed: { caption: '调度记录', head: ['编号', '容器', '节点'] }
	},
	discovery: {
		place: {
			token: 'Docker Hub（token）',
			consul: 'Consul',
			etcd: 'etcd',
			zk: 'ZooKeeper',
			file: '文件',
			nodes: '地址列表'
		},
		title: ({ kind, where }) =>
			(kind === 'token' || where === '' ? '' : `${where} 上的 `) + classic.discovery.place[kind],
		columns: [['Docker 主机', '主机'], ['发现服务'], ['Swarm 管理程序', '管理程序']],
		host: { registered: '已注册', agent: '替别人注册', listed: '在列表中', missing: '不在列表中' },
		hosts: { caption: 'Docker 主机', head: ['主机', '状态'] },
		entry: { caption: '键', head: ['键', '值', '剩余时间'] },
		readers: { caption: '读取方', head: ['管理程序', '机器', '方式'] },
		writers: { caption: '写入方', head: ['代理所在机器', '地址', '写入位置'] },
		left: ({ leftMs }) => (leftMs === undefined ? '' : `${Math.ceil(leftMs / 1000)} 秒`),
		lock: 'primary 的锁',
		shortLock: '锁',
		how: ({ how, everyMs }) =>
			({ watch: '一有变化就会收到通知', poll: `每 ${everyMs / 1000} 秒检查一次`, once: '只在启动时读取一次' })[how],
		reader: (machine) => `${machine} 上的管理程序`,
		nobodyReads: '无人读取',
		noEntries: '还没有地址。',
		registeredBy: (machine) => `由 ${machine} 注册`,
		refused: ({ machine, address }) => `${machine} 上的 swarm join 无法把 ${address} 写入这个列表。`,
		sentence(places, entries, agents, readers, read) {
			const where = places === 1 ? '' : `，分别保存在 ${places} 个位置`;
			const written = agents === 0 ? '' : `，由 ${agents} 个代理负责更新`;
			return `发现服务中有 ${entries} 条记录${where}${written}。${readers === 0 ? '还没有管理程序读取发现服务。' : `有 ${readers} 个管理程序在读取${read === places ? '发现服务' : `其中 ${read} 个位置`}。`}`;
		},
		summary: ({ entries, readers, writers }) =>
			`${entries.length} 条记录，${writers.length} 个代理，${readers.length} 个管理程序`,
		empty: { title: '还没有发现服务', command: '', text: '用 swarm create 获取一个 token，或者使用 Consul 等存储。' }
	}
};
