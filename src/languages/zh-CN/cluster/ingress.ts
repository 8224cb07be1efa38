import type { Flight, HopLetter, RequestRow } from '../../../core/view/ingress.ts';
import type { Words } from '../../en/cluster.ts';

export const ingress: Words['ingress'] = {
	name: '路由网格图',
	columns: { client: '客户端', port: '发布的端口', server: '虚拟服务器', task: '任务' },
	peekClient: '客户端',
	columnsShort: { client: '客户端', port: '端口', server: '服务器', task: '任务' },
	noTask: '没有任务',
	noService: { title: '还没有发布端口', text: '用 --publish 创建一个服务，就能在这里看到请求怎样到达它的任务。' },
	noSwarm: { title: '还没有集群', text: '有了集群才有路由网格。执行 docker swarm init 可以创建一个集群。' },
	noRequests: { title: '还没有请求', text: '用 curl 访问任意节点上已发布的端口。' },
	last: '最近的请求',
	answeredBy: '响应的任务',
	turn: (machine: string): string => `${machine} 上的轮转顺序`,
	here: '这个请求',
	next: '下一个',
	answers: '各任务响应的请求数',
	moreTasks: (n: number): string => `另有 ${n} 个任务`,
	allNodes: (n: number): string => `显示全部 ${n} 个节点`,
	fewerNodes: '只显示部分节点',
	failures: (n: number): string => `${n} 个失败`,
	rate: (n: number): string => `最近一秒有 ${n} 个请求，所以只显示总数。`,
	request: (n: number): string => `请求 ${n}`,
	hop: { a: '到端口', b: '到虚拟服务器', c: '到任务', d: '返回客户端' },
	failure: { refused: '被拒绝', timeout: '超时', 'no task': '没有运行中的任务', unreachable: '无法连接' },
	under: '进行中',
	stepBack: '上一跳',
	stepForward: '下一跳',
	headline(flight: Flight): string {
		const { to, service, node } = flight;
		const target = `${to}:${flight.port}`;
		if (flight.stage === 'failed') {
			if (flight.refusedBy) return `当时 ${flight.refusedBy.task} 里没有程序监听端口 ${flight.refusedBy.port}。`;
			if (node !== '' && flight.failure !== 'no task')
				return node === to
					? `${to} 把请求交给了自己的 ${service} 任务，但没有得到响应。`
					: `${to} 把请求转发给了 ${node}，但没有得到响应。`;
			switch (flight.failure) {
				case 'refused':
					return `${flight.isPast ? '当时' : ''}没有程序监听 ${target}。`;
				case 'timeout':
					return `${target} 迟迟没有响应。`;
				case 'no task':
					return `${to} 接受了请求，但 ${service} 没有正在运行的任务可以响应。`;
				default:
					return `无法连接到 ${to}。`;
			}
		}
		if (flight.stage !== 'answered') {
			if (!flight.overlay) return `发往 ${target} 的请求正在途中。`;
			return flight.hadReplica
				? `${to} 上有 ${service} 任务，但把这个请求转发给了 ${node}。`
				: `${to} 上没有 ${service} 任务，所以把请求转发给了 ${node}。`;
		}
		if (flight.isPast && flight.rule === 'ingress') {
			if (!flight.hadReplica) return `${to} 上当时没有 ${service} 任务，但照样响应了请求。`;
			return flight.overlay
				? `${to} 上当时有 ${service} 任务，但响应这个请求的是 ${node}。`
				: `${to} 用自己的 ${service} 任务响应了这个请求。`;
		}
		if (flight.rule === 'host') return `${to} 用自己的 ${service} 任务响应了请求。`;
		if (flight.rule === 'ingress' && !flight.hadReplica) return `${to} 上没有 ${service} 任务，但照样能响应。`;
		if (flight.overlay) return `${to} 上有 ${service} 任务，但响应这个请求的是 ${node}。`;
		return `${to} 用自己的 ${service} 任务响应了这个请求。`;
	},
	lastRequest(flight: Flight): string {
		const { to, service, node, task } = flight;
		if (flight.stage === 'failed') {
			if (flight.refusedBy)
				return `最近一个请求失败了，因为当时 ${flight.refusedBy.task} 里没有程序监听端口 ${flight.refusedBy.port}。`;
			if (node !== '' && flight.failure !== 'no task')
				return node === to
					? `最近一个请求发给了 ${to}，但那里的 ${task || `${service} 任务`} 没有响应。`
					: `最近一个请求发给了 ${to}，又被转发给 ${node} 上的 ${task}，但没有得到响应。`;
			const why = {
				refused: `${flight.isPast ? '当时' : ''}没有程序监听 ${to}:${flight.port}`,
				timeout: ` ${to}:${flight.port} 迟迟没有响应`,
				'no task': ` ${service} 没有正在运行的任务`,
				unreachable: `无法连接到 ${to}`,
				'': '出了问题'
			}[flight.failure];
			return `最近一个请求失败了，因为${why}。`;
		}
		if (flight.stage !== 'answered') return `最近一个请求正在发往 ${to}。`;
		if (node === to) return `最近一个请求发给了 ${to}，由同一台机器上的 ${task} 响应。`;
		return flight.hadReplica
			? `最近一个请求发给了 ${to}，那里也有 ${service} 任务，但响应的是 ${node} 上的 ${task}。`
			: `最近一个请求发给了 ${to}，那里没有 ${service} 任务，所以由 ${node} 上的 ${task} 响应。`;
	},
	hopText(flight: Flight, hop: HopLetter): string {
		const { to, port, node, task, ms } = flight;
		switch (hop) {
			case 'a':
				return flight.rule === 'host'
					? `${to} 上有任务在运行，所以开放了 ${port} 端口。`
					: flight.rule === 'container'
						? `${to} 的 ${port} 端口属于一个容器。`
						: `服务 ${flight.service} 在路由网格中发布了 ${port} 端口，所以 ${to} 接受了这个请求。`;
			case 'b':
				return flight.of === 1
					? `${to} 上的虚拟服务器（IPVS）选中了${flight.isPast ? '当时' : ''}唯一的任务 ${task}。`
					: `${to} 上的虚拟服务器（IPVS）按轮转顺序选中了 ${task}，它在${flight.isPast ? '当时的' : ''} ${flight.of} 个任务中排第 ${flight.chosen} 位。`;
			case 'c':
				if (flight.refusedBy)
					return `请求到达了 ${node} 上的 ${task}，但当时那里没有程序监听端口 ${flight.refusedBy.port}。`;
				if (flight.isLost) return `${task} 在 ${node} 上运行，但请求没有到达那里。`;
				if (flight.isPast) return `${task} 当时在 ${node} 上运行，所以请求去了那里。`;
				return flight.overlay
					? `${task} 运行在 ${node} 上，所以请求要经过 ingress 网络（VXLAN）。`
					: `${task} 就运行在 ${node} 上，所以请求不用离开这台机器。`;
			case 'd':
				return `${task} ${ms < 1 ? '几乎立刻' : `在 ${ms} 毫秒后`}响应${flight.status > 0 ? `，状态码为 ${flight.status}` : ''}。`;
		}
	},
	sentence(
		service: { name: string; port: number; mode: 'ingress' | 'host' } | undefined,
		nodes: number,
		open: number,
		requests: number,
		flight: Flight | undefined,
		failures: number
	): string {
		if (!service) return '还没有服务发布端口。';
		const head =
			service.mode === 'host'
				? `服务 ${service.name} 只在有任务的节点上开放 ${service.port} 端口。`
				: open < nodes
					? `服务 ${service.name} 在 ${nodes} 个节点中的 ${open} 个上开放了 ${service.port} 端口。`
					: nodes === 1
						? `服务 ${service.name} 在唯一的节点上开放了 ${service.port} 端口。`
						: `服务 ${service.name} 在${nodes === 2 ? '两个' : `全部 ${nodes} 个`}节点上都开放了 ${service.port} 端口。`;
		if (!flight) return `${head}服务 ${service.name} 还没有收到请求。`;
		const failed = failures === 0 ? '' : failures === requests ? '，全部失败' : `，其中 ${failures} 个失败`;
		return `${head}服务 ${service.name} 到目前为止收到了 ${requests} 个请求${failed}。${ingress.lastRequest(flight)}`;
	},
	answerOf(row: RequestRow): string {
		if (row.failure !== '') return ingress.failure[row.failure];
		if (row.open) return ingress.under;
		if (row.task === '') return '';
		return row.node === '' ? row.task : `${row.task}（${row.node}）`;
	},
	rule(row: RequestRow): string {
		if (row.rule === 'host') return '只在本节点开放';
		if (row.rule === 'container') return '容器的端口';
		if (row.rule !== 'ingress') return '';
		const turn = row.chosen > 0 && row.of > 1 ? `，轮转到 ${row.of} 个任务中的第 ${row.chosen} 个` : '';
		return `${row.hadReplica ? '通过路由网格发布' : '通过路由网格发布，此节点没有任务'}${turn}`;
	},
	hops: (row: RequestRow): string =>
		[
			row.client,
			`${row.to}:${row.port}`,
			...(row.chosen > 0 ? ['IPVS'] : []),
			...(row.node === '' ? [] : [row.overlay ? `VXLAN，${row.node}` : row.node])
		].join(' → '),
	table: {
		caption: '请求',
		head: ['编号', '发往', '响应的任务', '路径', '端口', '时间'],
		ports: '发布的端口',
		portHead: ['节点', '端口', '任务'],
		portState: { open: '开放', host: '开放，仅本节点', 'host-elsewhere': '只在其他节点开放', none: '关闭' }
	}
};
