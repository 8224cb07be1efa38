import type { ClassicSentences } from '../../narration/explain.ts';

const SERVICES = { hub: 'Docker 的发现服务', consul: 'Consul', etcd: 'etcd', zookeeper: 'ZooKeeper' };

/** Descriptions of classic Swarm's trace events. */
export const classicEvents: ClassicSentences = {
	'discovery.key'({ where, service, key, op, ttlMs }) {
		const place = service === 'hub' ? SERVICES.hub : `${where} 上的 ${SERVICES[service]}`;
		const isLock = key.includes('docker/swarm/leader');
		const what = isLock ? ' primary 管理程序的锁' : `地址 ${key.split('/').at(-1) ?? key}`;
		const to = service === 'hub' ? '' : ' ';
		if (key.endsWith('/')) return `${place}${to}创建了一个新的集群 ID`;
		if (op === 'expired') return `${place}${to}中的${what}${isLock ? '' : ' '}已过期`;
		if (op === 'deleted') return `${place}${to}删除了${what}`;
		const life = ttlMs > 0 ? `，有效期为 ${ttlMs / 1000} 秒` : '';
		return `${place}${to}${op === 'created' ? '保存了' : '续期了'}${what}${life}`;
	},
	'discovery.list': ({ where, discovery }) => `${where} 读取了 ${discovery} 中的地址`,
	'discovery.refusal': ({ where, discovery, address }) => `${where} 无法把 ${address} 写入 ${discovery}`,
	'classic.agent': ({ where, address, state }) =>
		state === 'registering' ? `${where} 上的代理注册了 ${address}` : `${where} 上的代理已停止`,
	'classic.manager'({ where, manager, state, role, primary }) {
		if (state === 'stopped') return `${where} 上的 Swarm 管理程序已停止`;
		if (role === 'replica')
			return primary === ''
				? `${where} 上的 Swarm 管理程序是 replica，正在等待 primary 出现`
				: `${where} 上的 Swarm 管理程序现在是 ${primary} 的 replica`;
		return primary === ''
			? `${where} 上的 Swarm 管理程序开始监听 ${manager}`
			: `${where} 上的 Swarm 管理程序成为 primary`;
	},
	'classic.engine'({ where, address, name, event }) {
		const engine = name === '' ? address : name;
		return {
			found: `${where} 上的 Swarm 管理程序发现了 ${engine}`,
			connect: `${where} 上的 Swarm 管理程序连上了 ${engine}`,
			disconnect: `${where} 上的 Swarm 管理程序与 ${engine} 失去了联系`,
			reconnect: `${where} 上的 Swarm 管理程序重新连上了 ${engine}`,
			changed: `${engine} 的引擎 ID 变了，${where} 上的 Swarm 管理程序不再信任它`,
			removed: `发现服务中已经没有 ${engine}，${where} 上的 Swarm 管理程序移除了它`
		}[event];
	},
	'classic.request': ({ manager, from, method, path }) => `${from} 向 ${manager} 上的 Swarm 发送了 ${method} ${path}`,
	'classic.schedule'({ container, image, strategy, nodes, passes, node }) {
		const what = container === '' ? `一个 ${image} 容器` : ` ${container} `;
		const last = passes.at(-1);
		if (node === '') return `Swarm 没有为${what}找到节点（${last?.error ?? ''}）`;
		const passed = (last?.filters.at(-1)?.left ?? nodes).length;
		const left = last?.ranking.length || passed;
		return left === 1
			? `Swarm 把${what}放到了 ${node} 上，只有这个节点${passed === 1 ? '通过了过滤' : '有足够的资源'}`
			: `Swarm 按 ${strategy} 策略从 ${left} 个节点中为${what}选择了 ${node}`;
	},
	'classic.forward': ({ node, method, path }) => `Swarm 把 ${method} ${path} 转发给了 ${node}`,
	'classic.answer': ({ status, method, path }) => `Swarm 对 ${method} ${path} 的响应状态码是 ${status}`
};
