import type { FirewallVerdict, VisitFailure } from '../../../core/trace-events.ts';
import type { Sentences } from '../../narration/explain.ts';
import { shownReason } from '../../../core/view/reducers/visitors.ts';
import { summarizeRequest } from '../../../core/view/requests/request-summary.ts';

function firewallReason({ machine, action, chain, protocol, port }: FirewallVerdict): string {
	const what =
		protocol === 'esp' ? '加密流量（ESP）' : `发往 ${port}${protocol === 'tcp' ? '' : `/${protocol}`} 端口的数据包`;
	return `${machine} 的防火墙（${chain}）${action === 'drop' ? '丢弃' : '拒绝'}了${what}`;
}

export const siteName = (site: string): string => (/^\d+(\/|$)/.test(site) ? `端口 ${site}` : ` ${site}`);

export function reason(failure: VisitFailure): string {
	switch (failure.why) {
		case 'closed':
			return `${failure.machine ? `${failure.machine} 的 ` : ''}${failure.port} 端口没有开放`;
		case 'no task':
			return `${failure.service} 没有正在运行的任务`;
		case 'unreachable':
			return failure.firewall ? firewallReason(failure.firewall) : `${failure.machine} 无法连接`;
		case 'not listening':
			return `${failure.who} 没有监听 ${failure.port} 端口`;
		case 'unknown name':
			return `${failure.who} 无法解析 ${failure.to}`;
		case 'no route':
			return `${failure.who} 连不上 ${failure.to}`;
		case 'no common network':
			return `${failure.who} 和 ${failure.to} 没有共同的自定义网络`;
		case 'no proxy route':
			return `${failure.who} 没有匹配 ${failure.to} 的路由`;
		case 'no server':
			return `${failure.who} 没有能处理 ${failure.to} 的后端`;
		case 'overlap':
			return `${failure.who} 把 ${failure.to} 当成了覆盖网络里的地址`;
		case 'certificate':
			return `客户端不信任 ${failure.who} 的证书`;
		case 'too large':
			return `${failure.from} 和 ${failure.machine} 之间丢失了较大的数据包`;
		case 'refused login':
			return `${failure.to} 拒绝了 ${failure.who} 的登录`;
		case 'status':
			return `${siteName(failure.who).trim()} 返回了状态码 ${failure.status}`;
		case 'content':
			return `${siteName(failure.who).trim()} 返回的页面里没有“${failure.text}”`;
		case 'ended':
			return `${failure.who} 已经停止`;
		case 'slow':
			return `${siteName(failure.who).trim()} 响应超时`;
		case 'no page':
			return `${siteName(failure.who).trim()} 没有返回页面`;
	}
}

export const visitEvents: Pick<Sentences, 'visitors' | 'visit' | 'journey'> = {
	journey(journey) {
		const { outcome, sender, address, status, receiver, via, reason: failure, passed } = summarizeRequest(journey);
		const { by, url } = journey;
		const from = sender ? `${sender} ` : by === 'visitor' ? '访客' : '你';
		const request = `${from}对 ${address} 的${url === '' && status === 0 ? '连接' : '请求'}`;
		const who =
			receiver?.kind === 'container' ? `${receiver.machine} 上的 ${receiver.name}` : (receiver?.name ?? address);
		const withStatus = status >= 300 ? `（状态码 ${status}）` : '';
		if (outcome === 'waiting') return `${request}还在等待响应`;
		if (outcome === 'failed') return `${request}失败了${withStatus}${failure ? `，因为 ${reason(failure)}` : ''}`;
		const [visit, what] = outcome === 'answered' ? ['访问', '请求'] : ['连接', '连接'];
		const sent = `${from}${visit} ${address}`;
		if (via && (outcome === 'answered' || !passed)) return `${sent}，路由网格把${what}转给了 ${who}${withStatus}`;
		if (outcome === 'answered') return `${sent}，${who} 返回了响应${withStatus}`;
		if (!passed) return `${request}到达了 ${who}`;
		const { chain, machine, port } = passed;
		return `${request}到达了 ${who}，因为 ${machine} 的${chain === 'DOCKER-USER' ? ` ${chain} 链没有拦截` : '防火墙放行了'} ${port} 端口`;
	},
	visitors: ({ site, everyMs }) => `访客${everyMs > 0 ? '开始' : '不再'}访问${siteName(site)}`,
	visit(visit) {
		const [site, failure] = [siteName(visit.site), shownReason(visit)];
		if (failure?.why === 'status') return `访客访问${site} 时，${reason(failure)}`;
		if (failure) return `有访客访问${site} 失败，因为 ${reason(failure)}`;
		return visit.tally.failed > 0 ? `访客现在能正常访问${site} 了` : `访客能正常访问${site}`;
	}
};
