import type { Stretch, VisitorsStrip } from '../../../core/view/visitors.ts';
import { clock } from '../../../core/view/words/common.ts';
import type { Words } from '../../en/cluster.ts';
import { lasting } from './phrases.ts';
import { reason } from './visit-events.ts';

export const visitors: Words['visitors'] = {
	title: '访客',
	name: (site: string): string => `访客对 ${site} 的请求`,
	status({ areComing, tally, failedInStep, recovered, forMs, lastFailure }: VisitorsStrip): [string, string] {
		const { served, failed, isFailing } = tally;
		if (!areComing)
			return ['', `已停止，共 ${served + failed} 个请求，${failed === 0 ? '全部成功' : `${failed} 个失败`}`];
		if (recovered > 0) return ['', `最近 ${recovered} 个请求都成功了`];
		if (isFailing && lastFailure) return [`已故障 ${lasting(Math.max(1000, forMs))}：`, reason(lastFailure.failure)];
		if (served === 0) return ['', '正在等待第一个响应'];
		return ['', failedInStep === 0 ? '所有请求都成功' : `已恢复正常，此前有 ${failedInStep} 个请求失败`];
	},
	reason,
	why: '查看原因',
	label: ({ from, failed, failure }: Stretch): string =>
		`从 ${clock(from, false)} 起有 ${failed} 个请求失败${failure ? `，因为 ${reason(failure.failure)}` : ''}`,
	sentence({ site, areComing, tally, failedInStep, recovered, forMs, lastFailure }: VisitorsStrip): string {
		const inStep = failedInStep === tally.failed ? '' : `（这一步失败了 ${failedInStep} 个）`;
		const numbers = `${tally.served} 个请求成功，${tally.failed} 个失败${inStep}。`;
		if (!areComing) return `访客不再访问 ${site}。共有 ${numbers}`;
		if (tally.served + tally.failed === 0) return `访客开始访问 ${site}。`;
		if (!tally.isFailing || recovered > 0 || !lastFailure) return `访客能正常打开 ${site}。目前有 ${numbers}`;
		return `${site} 已故障 ${lasting(Math.max(1000, forMs))}，最近一次失败是因为 ${reason(lastFailure.failure)}。目前有 ${numbers}`;
	},
	table: { caption: (site: string): string => `${site} 的访客`, head: ['时间', '成功', '失败', '原因'] }
};
