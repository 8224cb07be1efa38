import type { TrialTexts } from '../../core/lesson/report/trial.ts';
import { lasting, listSome } from './cluster/phrases.ts';

/** The result ends in a space, unless it ends in Chinese. */
const named = (names: readonly string[]): string => listSome(names.map((name) => `\`${name}\``));
const after = (ms: number): string => (ms < 1000 ? '随即' : `在 ${lasting(ms)}后`);

export const trials: TrialTexts = {
	deeds: {
		powerOff: ({ names }) => `${named(names)}断电`,
		powerOn: ({ names }) => `${named(names)}开机`,
		reboot: ({ names }) => `重启 ${named(names)}`,
		drain: ({ names }) => `排空 ${named(names)}`,
		activate: ({ names }) => `让 ${named(names)}可以接收任务`,
		restartDocker: ({ names }) => `重启 ${named(names)}上的 Docker`,
		stopDocker: ({ names }) => `停止 ${named(names)}上的 Docker`,
		unlock: ({ names }) => `解锁 ${named(names)}`,
		deploy: ({ names }) => `重新部署 ${named(names)}`,
		removeStack: ({ names }) => `删除 ${named(names)}`,
		create: () => '创建一个测试用的服务',
		remove: ({ names }) => `删除 ${named(names)}`,
		update: ({ names }) => `更新 ${named(names)}`,
		replace: ({ names }) => `替换 ${named(names)}的任务`,
		rollBack: ({ names }) => `回滚 ${named(names)}`,
		release: ({ names, image }) => `把 ${named(names)}更新到 \`${image}\``,
		scale: ({ names, replicas }) => `把 ${named(names)}调整为 ${replicas} 个副本`,
		script: ({ names }) => (names.length > 0 ? `执行 ${named(names)}` : '执行一个脚本'),
		split: () => '制造网络分区',
		repair: () => '修复所有故障',
		killTasks: () => '杀掉正在运行的任务',
		fault: () => '制造一个故障',
		wait: () => '让集群运行一段时间',
		request: ({ names }) => `从 ${named(names)}发送请求`,
		command: ({ names }) => `在 ${named(names)}上做检查`,
		visit: ({ names }) => `让访客访问 ${named(names)}`
	},
	inTurn: (deed) => `${deed}（每次一台）`,
	outcomes: {
		elected: ({ machine, afterMs }) => `\`${machine}\` ${after(afterMs)}当选领导者`,
		stillLeads: ({ machine }) => `\`${machine}\` 仍是领导者`,
		leaderless: () => '集群失去了领导者',
		down: ({ machines }) => `Swarm 把 ${named(machines)}标记为 Down`,
		restored: ({ machines, afterMs }) => `${named(machines)}${after(afterMs)}恢复供电`,
		updated: ({ afterMs }) => `更新${after(afterMs)}完成`,
		rollingBack: () => 'Swarm 开始回滚这次更新',
		rolledBack: ({ afterMs }) => `更新${after(afterMs)}回滚完毕`,
		paused: ({ afterMs }) => `更新${after(afterMs)}暂停`,
		started: ({ count, nodes }) => `${nodes.length > 0 ? `${named(nodes)}上` : ''}启动了 ${count} 个新任务`,
		recovered: ({ afterMs }) => `访问${after(afterMs)}恢复正常`,
		accepted: () => '集群接受了一次修改',
		visitors: ({ failed, total }) => (failed === 0 ? '没有访客遇到错误' : `${total} 次访问中有 ${failed} 次失败`),
		requests: ({ failed, total }) => {
			if (total === 1) return failed === 0 ? '请求得到了响应' : '请求失败了';
			return failed === 0 ? `${total} 个请求都得到了响应` : `${total} 个请求中有 ${failed} 个失败`;
		}
	},
	allowed: '，这在目标允许的范围内',
	sequence: (clauses) => clauses.map((clause) => clause.trim()).join('，再'),
	join: (clauses) => clauses.join('，'),
	colon: '：',
	stop: '。',
	space: ''
};
