import { summarizeRequest } from '../../../core/view/requests/request-summary.ts';
import type { slowMotion as english } from '../../en/cluster/slow-motion.ts';

export const slowMotion: typeof english = {
	tag: '慢动作',
	skips: ' · 按任意键跳过',
	beat(scene) {
		if (scene.is === 'trip')
			return `${scene.nth > 1 ? `第 ${scene.nth} 个请求` : '你的请求'}发往 ${summarizeRequest(scene.journey).address}`;
		const { machine, topic } = scene;
		if (scene.is === 'timeout') return `${machine} 的倒计时结束了，于是成为候选者`;
		if (scene.is === 'ask')
			return topic === 'election' ? `${machine} 请其他管理节点投票` : `${machine} 把这项变更发给其他管理节点`;
		return topic === 'election'
			? `${scene.from.join('、')} 的答复正在返回 ${machine}`
			: `${machine} 正在等待多数管理节点确认这项变更`;
	}
};
