import type { BreakingTexts } from '../../en/cluster/breaking.ts';

export const breaking: BreakingTexts = {
	back: '返回',
	breakIt: '制造故障',
	look: {
		node: '节点',
		noNode: '还没有分配',
		whyHere: (node) => `它为什么在 ${node} 上？`,
		whyWaiting: '它为什么还在等？',
		ports: '端口',
		rows: {
			error: '查看错误',
			state: '查看状态',
			tasks: '列出任务',
			logs: '查看日志',
			files: '列出文件',
			inspect: '查看详情'
		},
		types: '点击后会替你输入命令',
		obstacle(obstacle) {
			switch (obstacle.why) {
				case 'no manager':
					return '只有管理节点知道这些信息，而它们要有领导者才能回答。';
				case 'never started':
					return '这个任务没有容器，所以也没有日志。';
				case 'down':
					return `这些内容保存在 ${obstacle.machine} 上，但它现在无法响应。`;
				case 'busy':
					return `${obstacle.machine} 上还有命令在运行。等它结束，或者在它的终端里按 Ctrl-C。`;
			}
		}
	},
	whatIf: {
		open: '如果……会怎样？',
		title: (machine) => `如果 ${machine}……`,
		powerOff: '断电',
		reboot: '重启',
		drain: '被排空（drain）',
		onCopy: '只在克隆的集群上尝试。'
	},
	others: '其他故障',
	split: '制造网络分区…',
	links: '连接：延迟、丢包…',
	more: '端口、磁盘、时钟、镜像仓库',
	linkWith: '选择另一端',
	link: (a, b) => `${a} 与 ${b}`,
	delay: (ms) => `延迟增加 ${ms < 1000 ? `${ms} 毫秒` : `${ms / 1000} 秒`}`,
	loss: (percent) => `丢失 ${percent}% 的消息`,
	otherDelay: '自定义延迟…',
	otherLoss: '自定义丢包率…',
	cut: '切断连接',
	healLink: '修复连接',
	port: {
		'7946': '封锁 7946 端口（节点间的 gossip）',
		'4789': '封锁 4789 端口（覆盖网络）',
		'2377': '封锁 2377 端口（管理节点）',
		'443': '封锁 443 端口（镜像仓库）'
	},
	disk: '占满磁盘',
	clockBack: '把时钟调慢 2 小时',
	clockForward: '把时钟调快 100 天',
	registrySlow: '让镜像下载变慢',
	otherClock: '自定义时钟误差…',
	registryOther: '自定义镜像下载速度…',
	registryOff: '让镜像仓库停止响应',
	kill: '强制终止守护进程，保留容器',
	lossOf: {
		raft: '丢失管理节点之间的消息…',
		call: '丢失节点之间的请求…'
	},
	value: {
		title: {
			delay: '延迟增加多少？',
			loss: '丢失多少消息？',
			clock: '时钟误差是多少？',
			registry: '下载镜像的时间变成平时的几倍？'
		},
		number: '数值',
		slider: '常用数值',
		unit: '单位',
		units: { ms: '毫秒', s: '秒', m: '分钟', h: '小时', d: '天', '%': '%', x: '倍' },
		direction: '快慢',
		behind: '调慢',
		ahead: '调快',
		range: (least, most, hasFractions) =>
			`输入${most === undefined ? '' : ` ${least} 到 ${most} 之间的`}${hasFractions ? '数字' : '整数'}。`,
		cause: '应用'
	},
	undo: {
		port: (port) => `开放 ${port} 端口`,
		disk: '清理磁盘',
		clock: '校准时钟',
		registry: '恢复镜像仓库',
		link: (other) => `修复与 ${other} 的连接`,
		lossOf: {
			raft: '不再丢失管理节点之间的消息',
			call: '不再丢失节点之间的请求'
		}
	},
	cutHint: '在图上画一条线，线两侧的机器会失去联系。',
	cutNone: '线的两侧都要有机器。',
	sides: '在这里制造网络分区？',
	choose: '让哪些机器与其他机器断开？',
	side: (letter) => `${letter} 侧`,
	nobody: '没有机器',
	doSplit: '制造分区',
	cancel: '取消',
	broken: '当前故障',
	count: (n) => `${n} 处故障`,
	repair: '修复',
	repairThis: (what) => `修复：${what}`,
	repairAll: '全部修复'
};
