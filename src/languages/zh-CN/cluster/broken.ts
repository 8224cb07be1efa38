import type { ActiveFault } from '../../../core/view/diagnosis/active-faults.ts';
import { clockError } from '../../../core/view/text/faults.ts';
import { percent } from '../../../core/view/text/common.ts';

/** Describes an active fault in a short sentence without a full stop. */
export function brokenText(broken: ActiveFault): string {
	switch (broken.kind) {
		case 'power':
			return `${broken.machine} 断电了`;
		case 'daemon':
			return `${broken.machine} 上的 Docker 没有运行`;
		case 'paused':
			return `${broken.machine} 已暂停`;
		case 'disk':
			return `${broken.machine} 的磁盘已满`;
		case 'swarm':
			return `${broken.machine} 的 Docker 需要重启才能回到集群`;
		case 'clock': {
			const { n, unit } = clockError(broken.aheadMs);
			const length = `${n} ${{ s: '秒', min: '分钟', h: '小时', d: '天' }[unit]}`;
			return `${broken.machine} 的时钟${broken.aheadMs < 0 ? '慢' : '快'}了 ${length}`;
		}
		case 'port':
			return `${broken.machine} 的 ${broken.port} 端口被封锁`;
		case 'partition':
			return `网络分区：${broken.sides.map((side) => side.join('、')).join(' | ')}`;
		case 'link': {
			const { a, b, delayMs, loss, isCut } = broken;
			if (isCut) return `${a} 与 ${b} 无法相互通信`;
			const parts = [
				...(delayMs > 0 ? [`延迟增加了 ${delayMs} 毫秒`] : []),
				...(loss > 0 ? [`会丢失 ${percent(loss)} 的消息`] : [])
			];
			return `${a} 与 ${b} 之间的连接${parts.join('，')}`;
		}
		case 'loss':
			return broken.of === 'raft'
				? `管理节点之间的消息会丢失 ${percent(broken.loss)}`
				: `节点之间的请求会丢失 ${percent(broken.loss)}`;
		case 'registry':
			if (broken.slowness !== undefined) return `下载镜像的时间是平时的 ${broken.slowness} 倍`;
			return broken.state === 'slow' ? '镜像仓库响应缓慢' : '镜像仓库没有响应';
		case 'internet':
			return '集群无法访问外网';
	}
}
