import { letterOf, MAX_NODES, type NetworksTexts } from '../../../core/view/text/networks.ts';
import { list } from './phrases.ts';

export const networks: NetworksTexts = {
	name: '网络图',
	comma: '，',
	noSwarm: { title: '还没有集群', text: '会创建集群和第一个覆盖网络。' },
	more: '可以为自己的服务创建网络。',
	forPorts: '用于已发布的端口',
	encrypted: '已加密',
	attachable: '允许独立容器接入',
	internal: '不能访问外部',
	empty: '还没有服务使用这个网络。',
	unchecked: '你还没有查看工作节点上有没有它。',
	missingOn: (network, nodes) =>
		`${nodes.length > MAX_NODES ? `${nodes.length} 台机器` : `${list(nodes)} `}上没有 ${network}。`,
	separate: '每台机器各有一个，互不相通',
	vip: '虚拟 IP',
	noVip: '没有虚拟 IP',
	dns: 'DNS 名称',
	noDns: '这个网络不提供 DNS 名称',
	unknown: '没有任务在运行，暂时无法解析',
	container: '容器',
	notRunning: '未运行',
	connected: (n) => (n === 0 ? '未使用' : `${n} 个容器`),
	moreTasks: (n) => `另有 ${n} 个`,
	moreNodes: (n) => `另有 ${n} 个节点`,
	split: (sides) =>
		`发生了网络分区。${sides.map((names, i) => `${letterOf(i)} 侧：${names.length > MAX_NODES ? `${names.length} 台机器` : list(names)}。`).join('')}不在同一侧的容器，即使接入了同一个覆盖网络，也无法互相访问。`,
	side: (letter) => `${letter} 侧`,
	lookup: ({ name, addresses, service, containers }) =>
		`你查询了 ${name}，得到 ${addresses.join('、')}，也就是 ${service ? `${service} 的虚拟 IP` : `${containers.map((one) => one.name).join('、')} 的地址`}。`,
	found: 'DNS 查询',
	total: (networks, seenBy) => `${seenBy === '' ? '' : `据 ${seenBy} 所知，`}集群有 ${networks} 个覆盖网络。`,
	network({ name }, containers, nodes) {
		if (containers === 0) return `没有容器接入 ${name}。`;
		const where = nodes.length > MAX_NODES ? `${nodes.length} 个节点` : `${list(nodes)} `;
		return `${where}上有 ${containers} 个容器接入了 ${name}。`;
	},
	service: ({ name, vip, names }, isIngress) =>
		`${name}，${vip === '' ? '没有虚拟 IP' : `虚拟 IP ${vip}`}，${isIngress ? '没有 DNS 名称' : `DNS 名称 ${list(names)}`}`,
	label: ({ name, node }, connections, state) =>
		`${node} 上的 ${name}，${connections.map(({ network, address }) => `在 ${network} 中的地址是 ${address}，`).join('')}${state}`,
	networks: { caption: '覆盖网络', head: ['网络', '子网', '选项', '服务'] },
	services: { caption: '服务', head: ['服务', '网络', '虚拟 IP', 'DNS 名称'] },
	addresses: { caption: '任务和容器', head: ['名称', '网络', '地址', '节点', '状态', '网卡'] },
	bridges: { caption: '各台机器内部的网络', head: ['名称', '网络', '地址', '节点', '网卡'] }
};
