import type { PageTexts } from '../../en/page.ts';

export const diagrams: Pick<PageTexts, 'diagramNames' | 'diagram' | 'explanation' | 'fault' | 'time'> = {
	diagramNames: {
		replicas: ['副本', '副本'],
		raft: ['Raft', 'Raft'],
		ingress: ['路由网格', '路由'],
		app: ['应用', '应用'],
		messages: ['消息', '消息'],
		networks: ['网络', '网络'],
		rollout: ['发布过程', '发布'],
		classic: ['Swarm 架构', '架构'],
		schedule: ['调度', '调度'],
		discovery: ['发现服务', '发现']
	},
	diagram: {
		asText: '文字版',
		more: '更多',
		moreTitle: '更多图示和工具',
		slowMotion: '慢动作',
		extras: { log: 'Raft 日志', beliefs: '各管理节点的视角', images: '各节点上的镜像' },
		withNews: (name) => `${name}，有新动态`
	},
	explanation: {
		chainTitle: '来龙去脉',
		nothing: '这里会解释集群里发生的事情。',
		veiled: '解释留到复盘时再看。',
		latest: '显示最新事件',
		close: '关闭'
	},
	fault: {
		title: '制造故障',
		mend: '排除故障',
		role: { manager: '管理节点', worker: '工作节点', machine: '机器' },
		terminal: '打开终端',
		container: '容器 ID',
		task: '任务 ID',
		image: '镜像',
		killTask: '强制终止容器',
		stop: '停止 Docker 守护进程',
		start: '启动 Docker 守护进程',
		powerOff: '切断电源',
		powerOn: '恢复供电',
		pause: '暂停机器',
		unpause: '恢复运行',
		partition: '断开网络',
		heal: '修复网络',
		offline: '切断外网连接',
		online: '恢复外网连接',
		menu: (machine) => `${machine} 的操作菜单`,
		cutTool: '画线切断网络',
		comma: '，'
	},
	time: {
		virtual: '模拟时间',
		play: '播放',
		pause: '暂停',
		step: '下一个事件',
		speed: '速度',
		speedOf: (speed) => `速度：${speed}`,
		collapsed: '速度达到 10× 及以上时，图示不再播放动画。',
		timeline: '时间线',
		closeTimeline: '收起时间线',
		skipWait: '跳过等待',
		skipWaitText: '让时间快进，直到有事情发生',
		normalSpeed: '恢复正常速度',
		head: ['时间', '事件', '原因'],
		older: '显示更早的事件',
		summary: (clock, leader, term, commands, faults) =>
			`${leader === undefined ? `现在是 ${clock}` : `${clock} 时，${leader === '' ? '集群没有领导者' : `领导者是 ${leader}（任期 ${term}）`}`}。到目前为止，共运行了 ${commands} 条命令，发生了 ${faults} 次故障。`,
		term: (n) => `任期 ${n}`,
		nobody: '没有领导者',
		paused: '已暂停',
		waiting: '等待终端'
	}
};
