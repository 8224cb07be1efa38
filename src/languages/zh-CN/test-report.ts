import type { ReportTexts } from '../../core/lesson/report/test-report.ts';
import { list } from './cluster/phrases.ts';

const named = (names: readonly string[]): string => list(names.map((name) => `\`${name}\``));
const either = (words: readonly (string | number)[]): string => words.join(' 或 ');
const share = (n: number, total: number): string =>
	total === 1 ? '请求' : n === total ? ` ${n} 个请求全都` : ` ${total} 个请求中，有 ${n} 个`;

export const testReport: ReportTexts = {
	deeds: {
		powerCuts: ({ names, isOver }) => {
			if (names.length > 1) return `轮流切断了 ${named(names)} 的电源`;
			return isOver ? `让 ${named(names)} 断电后又恢复了供电` : `切断了 ${named(names)} 的电源`;
		},
		powerOff: ({ names }) => `切断了 ${named(names)} 的电源`,
		powerOn: ({ names }) => `恢复了 ${named(names)} 的供电`,
		reboot: ({ names }) => `重启了 ${named(names)}`,
		drain: ({ names }) => `排空了 ${named(names)}`,
		activate: ({ names }) => `让 ${named(names)} 可以接收任务`,
		restartDocker: ({ names }) => `重启了 ${named(names)} 上的 Docker`,
		stopDocker: ({ names }) => `停止了 ${named(names)} 上的 Docker`,
		unlock: ({ names }) => `解锁了 ${named(names)}`,
		deploy: ({ names }) => `重新部署了 ${named(names)}`,
		removeStack: ({ names }) => `删除了 stack ${named(names)}`,
		create: () => '创建了一个测试用的服务',
		remove: ({ names }) => `删除了 ${named(names)}`,
		update: ({ names }) => `更新了 ${named(names)}`,
		replace: ({ names }) => `替换了 ${named(names)} 的任务`,
		rollBack: ({ names }) => `回滚了 ${named(names)}`,
		release: ({ names, image }) => `把 ${named(names)} 更新到了 \`${image}\``,
		scale: ({ names, replicas }) => `把 ${named(names)} 调整为 ${replicas} 个副本`,
		script: ({ names }) => (names.length > 0 ? `执行了 ${named(names)}` : '执行了一个脚本'),
		split: () => '制造了网络分区',
		repair: () => '修复了所有故障',
		killTasks: () => '杀掉了正在运行的任务',
		fault: () => '制造了一个故障',
		wait: () => '让集群运行了一段时间',
		request: ({ names }) => `从 ${named(names)} 发送了请求`,
		command: ({ names }) => `在 ${named(names)} 上做了检查`,
		visit: ({ names }) => `让访客访问了 ${named(names)}`
	},
	did: (phrases, isShortened) => {
		const all = phrases.length > 1 ? `先${phrases.slice(0, -1).join('，')}，然后${phrases.at(-1)}` : phrases[0];
		return `${isShortened ? '在最后几步里，' : ''}测试${all}。`;
	},
	seen: {
		visitors: ({ failed, total, isOngoing }) =>
			`访客的${share(failed, total)}失败了${isOngoing ? '，直到测试结束也没有恢复' : ''}。`,
		fewVisitors: ({ served }) => (served === 0 ? '没有访客得到响应。' : `只有 ${served} 位访客得到了响应。`),
		requests: ({ machine, total, unanswered, errors, statuses }) => {
			const [from, status] = [`从 \`${machine}\` 发出的`, `返回了状态码 ${either(statuses)}`];
			if (unanswered === 0) return `${from}${share(errors, total)}${status}。`;
			return `${from}${share(unanswered, total)}没能打开页面${errors > 0 ? `，另有 ${errors} 个${status}` : ''}。`;
		},
		statuses: ({ machine, statuses }) => `从 \`${machine}\` 发出的请求返回了状态码 ${list(statuses.map(String))}。`,
		answers: ({ machine }) => `从 \`${machine}\` 发出的请求有响应，但和预期不符。`,
		ports: ({ machine, tries }) => {
			const results = tries.map(({ ports, hosts, isOpen }) =>
				isOpen
					? `${named(hosts)} 的 ${list(ports.map(either))} 端口是开放的`
					: `${named(hosts)} 的 ${list(ports.flat())} 端口连不上`
			);
			return `从 \`${machine}\` 看，${results.join('；')}。`;
		},
		failed: ({ machine, program, error }) =>
			`${program ? `\`${program}\` ` : '有一条命令'}在 \`${machine}\` 上执行失败${error ? `，报错是 \`${error}\`` : ''}。`,
		timedOut: ({ machine }) => `\`${machine}\` 上有一条命令没能按时结束。`,
		succeeded: () => '所有命令都报告成功，但其中有一条本该失败。',
		output: ({ machines }) => `在 ${named(machines)} 上检查到的结果和预期不符。`
	},
	states: {
		running: ({ service, has, desired }) =>
			`测试结束时，\`${service}\` ${has === 0 ? '没有副本' : `的 ${desired} 个副本只有 ${has} 个`}在运行。`,
		placed: ({ service, node, has }) =>
			`测试结束时，\`${service}\` 在 \`${node}\` 上${has === 0 ? '没有副本' : `有 ${has} 个副本`}。`,
		updating: ({ service }) => `测试结束时，\`${service}\` 还没有更新完。`,
		paused: ({ service }) => `测试结束时，\`${service}\` 的更新处于暂停状态。`,
		unready: ({ node }) => `测试结束时，节点 \`${node}\` 没有就绪。`,
		leaderless: () => '测试结束时，集群没有领导者。'
	},
	atEnd: (fact) => `测试结束时的情况是：${fact}`,
	space: ''
};
