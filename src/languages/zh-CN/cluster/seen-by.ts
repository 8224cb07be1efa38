import type { seenBy as source } from '../../en/cluster/seen-by.ts';

export const seenBy: typeof source = {
	label: '视角',
	swarm: '全局',
	swarmText: '集群的真实情况，包括管理节点还不知道的',
	as: (machine) => `这是 ${machine} 眼中的集群。`,
	asText: (machine) => `图示只显示 ${machine} 自己保存的数据，以及它从其他节点得知的情况。`,
	asDown: (machine) => `${machine} 没有运行，图示显示的是它停止前了解到的情况。`,
	back: '回到全局视角'
};
