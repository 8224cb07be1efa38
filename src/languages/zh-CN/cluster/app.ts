import type { HopFailure } from '../../../core/trace-events.ts';
import type { AppFailure } from '../../../core/view/app/traffic.ts';
import type { ClusterTexts } from '../../en/cluster.ts';
import { list, listSome } from './phrases.ts';

const REASONS: Record<HopFailure, string> = {
	closed: '端口未开放',
	'no task': '没有任务运行',
	unreachable: '节点不可达',
	'not listening': '端口无人监听',
	overlap: '地址不可达',
	certificate: '证书不受信任',
	'too large': '数据包过大',
	ended: '任务已停止',
	'no common network': '不在同一网络',
	'unknown name': '名称无法解析',
	'no route': '地址不可达',
	'no proxy route': '没有路由',
	'no server': '没有可用后端',
	'refused login': '登录被拒绝',
	status: '错误',
	content: '页面不对',
	'no answer': '没有响应'
};

const reason = ({ why, status, network }: AppFailure): string =>
	network ? '用错了网络' : why === 'status' ? `${REASONS.status} ${status}` : REASONS[why];

export const app: ClusterTexts['app'] = {
	name: '应用图',
	empty: { title: '没有服务', text: '可以启动一个应用的所有服务。' },
	outside: (hasVisitors) => (hasVisitors ? '访客' : '客户端'),
	blocked: '被防火墙拦截',
	partlyBlocked: (port, machines) => `${port}（只有 ${listSome(machines)} 拦截）`,
	nobody: '无',
	stack: 'Stack',
	folded: (services) => `stack，${services} 个服务`,
	container: (machine) => `${machine} 上的容器`,
	task: { running: '运行中', done: '已完成', waiting: '未运行' },
	kinds: { secret: 'secret', config: 'config', volume: '挂载', network: '网络' },
	stored: (machines, facts) => `${machines.length > 2 ? `${machines.length} 个节点` : list(machines)}：${facts}`,
	requests: (n) => `${n} 次请求`,
	failed: ({ count: n, total, share }) =>
		share < n ? `${n} 次失败中占 ${share} 次` : n === total ? `${n} 次失败` : `${n}/${total} 次失败`,
	link: (from, to) => `${from} → ${to}`,
	reason,
	failure: (link, why, counts) => `${link}：${why}（${counts}）。`,
	earlier: (failure, n, to) =>
		`此前有 ${n} 次发往 ${to} 的请求失败（${n > failure.share ? '最后一次：' : ''}${reason(failure)}）。`,
	hasSecrets: (name, secrets) => `${name} 使用的 secret 是 ${listSome(secrets).trimEnd()}。`,
	short: ({ name, running, wanted, error }) => `${name} 需要 ${wanted} 个任务，${running} 个正在运行：“${error}”。`,
	apart: (from, to) => `按照配置，${from.name} 要连接 ${to.name}，但两者不在同一个网络里。`,
	ambiguous: (from, name, all) => `${from} 发往 ${name} 的请求到了不同的服务：${listSome(all).trimEnd()}。`,
	update: {
		updating: (name) => `${name} 正在更新，部分任务可能还在使用旧配置。`,
		paused: (name) => `${name} 的更新已暂停，部分任务可能还在使用旧配置。`,
		rollback_started: (name) => `${name} 正在回滚。`,
		rollback_paused: (name) => `${name} 的回滚已暂停。`,
		rollback_completed: (name) => `${name} 的上一次更新已回滚。`
	},
	onlyStored: '已保存在集群里，还没有服务使用',
	unused: (names) => `没有服务在使用：${listSome(names).trimEnd()}。`,
	dotted: '虚线表示配置里有这条连接，但还没有请求经过。',
	together: (names, network) => `${network} 网络里的服务可以通过名称互相访问：${listSome(names).trimEnd()}。`,
	alone: (names) => `其他服务无法通过名称找到 ${listSome(names).trimEnd()}：双方要接入同一个网络，ingress 不算。`,
	total: (services, stacks) => `集群里有 ${services} 个服务${stacks > 0 ? `、${stacks} 个 stack` : ''}。`,
	basis: { port: '已发布的端口', label: '根据 Traefik 标签推断', variable: '根据环境变量推断', requests: '实际观察到' },
	services: { caption: '服务', head: ['服务', '镜像', '运行中', '端口', '网络', 'secret、config 和挂载'] },
	links: { caption: '连接', head: ['发起方', '接收方', '名称', '依据', '观察到的请求', '失败'] }
};
