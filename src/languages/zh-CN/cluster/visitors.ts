import type { TickRange, VisitorsStrip } from '../../../core/view/requests/visitors.ts';
import { hasEarlierFailures } from '../../../core/view/text/visit-reason.ts';
import { clock } from '../../../core/view/text/common.ts';
import type { ClusterTexts } from '../../en/cluster.ts';
import { lasting } from './phrases.ts';
import { reason, siteName } from './visit-events.ts';

export const visitors: ClusterTexts['visitors'] = {
	title: '访客',
	name: (site: string): string => `访客对${siteName(site)} 的请求`,
	count: ({ failed, total, isOfStep }, hasWrongPages = false) =>
		`${isOfStep ? '这一步的 ' : ''}${total} 个请求${failed === 0 ? '全部成功' : `中有 ${failed} 个${hasWrongPages ? '页面不对' : '失败'}`}`,
	status({ state, counts, forMs, ticks, isHanging, hasWrongPages }: VisitorsStrip): [string, string] {
		const numbers = visitors.count(counts, hasWrongPages);
		const { isOfStep } = counts;
		if (state === 'stopped')
			return [
				'',
				counts.total > 0 ? `模拟访问已关闭，此前${isOfStep ? '' : ' '}${numbers}` : '模拟访问已关闭，不再发送请求'
			];
		if (state === 'early') return ['', '还没有服务发布这个端口'];
		if (state === 'waiting') return ['', '正在等待第一个响应'];
		if (hasWrongPages && (state === 'failing' || state === 'flaky')) return [numbers, ''];
		if (state === 'failing') return [`已故障 ${lasting(Math.max(1000, forMs))}：`, numbers];
		if (state === 'flaky') return ['时好时坏：', numbers];
		if (isHanging) return ['有请求卡住了', counts.failed > 0 ? `：${numbers}` : ''];
		if (counts.failed > 0) return ['', `已恢复正常，此前${isOfStep ? '' : ' '}${numbers}`];
		return ['', `所有请求都成功${hasEarlierFailures(ticks) ? '，但之前的步骤里有过失败' : ''}`];
	},
	briefStatus({ state, counts: { failed, total }, ticks, isHanging, hasWrongPages }) {
		if (state === 'early') return ['', '还没有服务'];
		if (state === 'waiting') return ['', '等待响应'];
		const numbers = `${total} 个中 ${failed} 个${hasWrongPages ? '不对' : '失败'}`;
		if (state === 'failing' || state === 'flaky') return [numbers, ''];
		if (isHanging) return ['请求卡住了', ''];
		const served = hasEarlierFailures(ticks) ? '已恢复正常' : '全部成功';
		return ['', failed > 0 ? `此前 ${numbers}` : state === 'stopped' ? '已关闭' : served];
	},
	reason,
	key: '横线上方是成功的请求，下方是失败的请求，灰色的来自之前的步骤。',
	earlier: '之前的步骤',
	why: '查看原因',
	label: ({ from, failed, failure }: TickRange): string =>
		`从 ${clock(from, false)} 起有 ${failed} 个请求失败${failure ? `，因为 ${reason(failure.failure)}` : ''}`,
	sentence: (strip) => `${visitors.name(strip.site)}。${visitors.status(strip).join('')}。`,
	table: { caption: (site: string): string => `${site} 的访客`, head: ['时间', '成功', '失败', '原因'] }
};
