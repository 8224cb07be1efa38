import { isCutShort } from '../../../core/view/reducers/task-history.ts';
import type { ClusterTexts } from '../../en/cluster.ts';
import { batch, listSome } from './phrases.ts';
import { replicas } from './replicas.ts';

const seconds = (ms: number): string => `${Number((ms / 1000).toFixed(ms < 1000 ? 1 : 0))} 秒`;

export const rollout: ClusterTexts['rollout'] = {
	name: '发布过程图',
	empty: { title: '还没有任务', text: '创建一个服务，就能看到它的任务何时启动、何时停止。' },
	hidden: {
		title: '管理节点没有这条时间线',
		text: '它们只保存每个任务的最新状态。切换到整个集群的视角，或者等到故障复盘时，就能看到。'
	},
	choose: { service: '服务', automatic: '最近的变化', earlier: '上一次变化', later: '下一次变化' },
	about: (name, text) => `${name}：${text}`,
	status: ({ status, running, update, nodes }) =>
		({
			updating: '正在更新',
			paused: '新任务失败，更新已暂停',
			completed: '更新已完成',
			rollback_started: update?.isByHand ? '正在手动回滚' : '更新失败，正在回滚',
			rollback_paused: '任务失败，回滚已暂停',
			rollback_completed: update?.isByHand ? '已手动回滚' : '更新失败，已自动回滚',
			'node lost': `${listSome(nodes)}失联，${running} 个任务正在运行`,
			'given up': '任务已结束，按重启策略不再替换',
			looping: '任务反复退出，又反复被替换',
			recovered: `之前多次失败，现在 ${running} 个任务正在运行`,
			died: '有任务意外结束',
			drained: `${listSome(nodes)}被排空，上面的任务必须停止`,
			pending: '正在等待合适的节点',
			changing: `${running} 个任务已就绪`,
			steady: `${running} 个任务正在运行`
		})[status],
	update: ({ old, wanted, changed, parallelism, delayMs, order, hasCheck }) =>
		`${wanted && old.length > 0 ? `${old.join('、')} → ${wanted}，` : ''}${changed.length > 0 ? `修改了 ${changed.join('、')}，` : ''}${batch(parallelism, '替换')}，${delayMs > 0 ? `间隔 ${seconds(delayMs)}，` : ''}${order}，${hasCheck ? '有' : '没有'}健康检查`,
	cause({ name, version, difference, machine, end, error, isFailure }) {
		const who = version ? `${name}（${replicas.versionName(version, difference)}）` : `${name} `;
		if (!end && error) return `${who}无法调度：${error}`;
		if (!end || !isFailure) return `管理节点收不到 ${machine} 的心跳了`;
		return {
			power: `${machine} 断电了。集群要先把它标记为 Down，才会替换上面的任务`,
			killed: `${who}在宽限期结束时还没退出，被强制终止`,
			unhealthy: `${who}没有通过健康检查${error && `：${error}`}`,
			memory: `${who}内存不足，被强制终止（退出码 ${end.code}）`,
			dropped: `${who}无法启动：${error}`,
			exited: `${who}里的程序退出了，退出码是 ${end.code}`,
			interrupted: `${who}在 ${machine} 上被停止了，但这不是管理节点的指令`,
			stopped: ''
		}[end.why];
	},
	bar: ({ version, difference, machine }) =>
		`${replicas.versionName(version, difference)}${machine && ` 在 ${machine}`}`.trim(),
	ending: ({ end, machine, isFailure, isSurplus }) =>
		({
			interrupted: ['在节点上被停止', '被停止'],
			stopped: isSurplus ? ['因缩容而停止', '已缩容'] : ['已停止'],
			killed: ['宽限期结束，被强制终止', '强制终止'],
			exited: [`退出码 ${end!.code}`],
			unhealthy: ['不健康，已被停止', '不健康'],
			memory: ['内存不足', 'OOM'],
			power: [`${machine} 断电`, '断电'],
			dropped: isFailure ? ['无法启动'] : ['没有启动过']
		})[end!.why],
	wait(wait) {
		const { kind, ms } = wait;
		const names = {
			delay: ['间隔'],
			monitor: ['观察期'],
			grace: ['宽限期'],
			restart: ['重启延迟', '延迟'],
			unnoticed: ['管理节点等待心跳', '未察觉'],
			check: ['检查间隔']
		}[kind];
		const whole = names.map((name) => `${name} ${seconds(ms)}`);
		if (!isCutShort(wait)) return [...whole, seconds(ms)];
		const used = seconds(wait.to - wait.from);
		return [`${whole[0]!}，过了 ${used}就提前结束`, `${whole.at(-1)!}，提前结束`, '提前结束'];
	},
	countdown: (kind, left, machine) =>
		({
			delay: `更新间隔还剩 ${left} 秒`,
			monitor: `观察期还剩 ${left} 秒`,
			grace: `宽限期还剩 ${left} 秒`,
			restart: `重启延迟还剩 ${left} 秒`,
			unnoticed: `${left} 秒后 ${machine} 被标记为 Down`,
			check: `${left} 秒后进行健康检查`
		})[kind],
	flags: {
		updating: '开始',
		paused: '已暂停',
		completed: '已完成',
		rollback_started: '开始回滚',
		rollback_paused: '回滚已暂停',
		rollback_completed: '已回滚'
	},
	legend: {
		waiting: '等待',
		pulling: '拉取镜像',
		starting: '尚未监听',
		listening: '正在监听',
		running: '正在运行',
		image: '同一标签的旧镜像',
		stopping: '正在停止',
		routed: '会收到请求',
		passed: '检查通过',
		failed: '检查失败',
		ignored: '启动期内检查失败'
	},
	markedDown: (machine) => `${machine} 被标记为 Down`,
	pending: 'Pending：没有合适的节点',
	cutBy: (task) => `${task} 结束时，这些请求还没处理完`,
	updateRow: '更新',
	now: '现在',
	settled: '此后没有变化',
	tick: (ms, inMinutes) => (inMinutes ? `${ms / 60_000} 分` : seconds(ms)),
	failed: ({ failed, isPartial, isFailingNow }) =>
		`${isPartial ? '图中时段：' : ''}${failed === 0 ? '没有' : `${failed} 个`}请求失败${isFailingNow ? (failed > 0 ? '，现在仍有失败' : '，但现在有') : ''}`,
	leftOut: (rows) => `另有 ${rows} 个副本没有显示`,
	look: (time) => `回到 ${time}`,
	tables: {
		tasks: { caption: '各任务的经过', head: ['任务', '版本和节点', '经过', '收到请求的时段', '健康检查'] },
		update: { caption: '更新的经过', head: ['时间', '事件'] },
		visitors: { caption: '这段时间的访客', head: ['站点', '结果', '时段', '主要原因'] }
	}
};
