import type { PostButtonTexts } from '../en/post-buttons.ts';

export const postButtons: PostButtonTexts = {
	list: (names) => (names.length > 3 ? `${names.length} 台机器` : names.join('、')),
	run: (machines) => `${on(machines)}执行`,
	runAgain: '再次执行',
	save: (file) => `保存为 ${file}`,
	saveAgain: '再次保存',
	on,
	choose: '选择机器',
	waiting: '等待中…',
	running: (machines) => `正${on(machines)}执行…`,
	ran: (machines) => `已${on(machines)}执行`,
	saved: (file) => `已保存为 ${file}`,
	failed: (machines) => `${on(machines)}执行失败`,
	partlyFailed: (failed, all, machines) => `${all} 条命令中有 ${failed} 条${on(machines)}失败`,
	failedAsExpected: (machines) => `${on(machines)}执行失败，符合预期`,
	stopped: (machines) => `已${on(machines)}中断`,
	notRun: '未能执行',
	offer: (count) => `前面还有 ${count} 段代码没有执行，这一段可能要用到前面的结果。`,
	runEarlier: () => '先执行前面的',
	onlyThis: '只执行这一段',
	panel: '模拟的 Docker Swarm 集群',
	toPanel: '转到集群',
	toPost: '回到文章',
	show: '显示集群',
	hide: '收起',
	loading: '正在启动机器…',
	cannotLoad: (site) => `没能从 ${site} 加载集群。检查一下网络，再重新执行这段代码。`,
	blocked: (site) => `本页的内容安全策略（CSP）拦截了集群，作者需要把 ${site} 加入 frame-src。`,
	noCode: 'Swarmlab 在这篇文章里没有找到可以执行的命令。',
	noContainer: (selector) => `Swarmlab 找不到文章正文：页面上没有与“${selector}”匹配的元素。`,
	close: '关闭'
};

/** Formats "on MACHINES". Adds a space after a Latin name, but not after a Chinese word. */
function on(machines: string): string {
	return `在 ${machines}${/\w$/.test(machines) ? ' ' : ''}上`;
}
