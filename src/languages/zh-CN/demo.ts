import type { DemoTexts } from '../en/demo.ts';

export const demo: DemoTexts = {
	title: '看集群自动恢复',
	again: '重播',
	healthy: '三台机器上运行着 Web 服务器的 6 个副本。接下来切断 wrk2 的电源。',
	unnoticed: 'wrk2 断电了，副本少了 2 个。管理节点还没有发现。',
	replacing: '管理节点判定 wrk2 已经宕机，正在其他机器上补齐副本。',
	healed: '副本恢复到了 6 个，全程没有人输入任何命令。'
};
