import type { Sentences } from '../../narration/explain.ts';
import { clockError, clockShift, machinesOf } from '../../../core/view/text/faults.ts';

/** Describes a fault that affects a link, disk, clock or registry. Returns undefined for other faults. */
export function smallFault([verb, first = '', second = '']: readonly string[]): string | undefined {
	switch (verb) {
		case 'cut':
			return `你切断了 ${machinesOf(first).join(' 与 ')} 之间的连接`;
		case 'heal':
			if (first === 'partition') return '你修复了网络分区';
			return first === '' ? undefined : `你修复了 ${machinesOf(first).join(' 与 ')} 之间的连接`;
		case 'fill':
			return `你占满了 ${second} 的磁盘`;
		case 'empty':
			return `你清理了 ${second} 的磁盘`;
		case 'clock': {
			const ms = clockShift(second);
			return ms === 0 ? `你校准了 ${first} 的时钟` : `你把 ${first} 的时钟调${ms < 0 ? '慢' : '快'}了 ${length(ms)}`;
		}
		case 'registry':
			if (second !== '') return `你把下载镜像的时间变成了平时的 ${Number.parseInt(second)} 倍`;
			return { slow: '你让镜像仓库变慢了', off: '你让镜像仓库停止响应', on: '你恢复了镜像仓库' }[first];
		case 'repair':
			return '你修复了所有故障';
		default:
			return undefined;
	}
}

function length(ms: number): string {
	const { n, unit } = clockError(ms);
	return `${n} ${{ s: '秒', min: '分钟', h: '小时', d: '天' }[unit]}`;
}

const REGISTRIES = { up: '镜像仓库恢复正常', slow: '镜像仓库响应缓慢', down: '镜像仓库没有响应' } as const;

export const faultEvents: Pick<
	Sentences,
	| 'machine.disk'
	| 'machine.clock'
	| 'net.registry'
	| 'net.firewall'
	| 'net.access'
	| 'engine.overlays'
	| 'engine.bridge'
	| 'dns.lookup'
> = {
	'engine.overlays': ({ where }) => `${where} 上的覆盖网络变了`,
	'dns.lookup': ({ host, addresses }) =>
		addresses.length > 0 ? `${host} 解析到了 ${addresses.join('、')}` : `${host} 无法解析`,
	'engine.bridge': ({ where, network, address }) => `${where} 上的一个容器${address ? '接入' : '离开'}了 ${network}`,
	'net.access': ({ where }) => `${where} 开放的端口变了`,
	'net.firewall': ({ where, closed }) =>
		closed.length > 0 ? `${where} 的防火墙拦住了 ${closed.join('、')}` : `${where} 的防火墙规则已更新`,
	'machine.disk': ({ where, isFull }) => (isFull ? `${where} 的磁盘已满` : `${where} 的磁盘又有可用空间了`),
	'machine.clock': ({ where, aheadMs }) =>
		aheadMs === 0 ? `${where} 的时钟已校准` : `${where} 的时钟${aheadMs < 0 ? '慢' : '快'}了 ${length(aheadMs)}`,
	'net.registry': ({ state, slowness }) =>
		slowness === undefined ? REGISTRIES[state] : `下载镜像的时间是平时的 ${slowness} 倍`
};
