import type { SymptomTexts } from '../../en/cluster/symptoms.ts';

export const symptoms: SymptomTexts = {
	request: (address, sender) => `${sender ? `${sender} ` : '你'}对 ${address} 的请求失败了`,
	visits: (site) => `访客访问 ${/^\d+$/.test(site) ? `${site} 端口` : `${site} `}时出错`,
	waiting: (task) => `${task} 还在等待合适的节点`,
	failed: (task) => `${task} 运行失败`
};
