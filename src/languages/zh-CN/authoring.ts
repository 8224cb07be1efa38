import type { Authoring } from '../en/authoring.ts';

export const authoring: Authoring = {
	recorded: {
		title: '录制的课程',
		summary: '课程列表里的一句话。',
		step: (n) => `第 ${n} 步`,
		prose: '用几句话告诉学习者这一步要做什么。',
		semicolon: '；',
		goals: {
			runs: (s, n) => `让 \`${s}\` 运行 ${n} 个任务`,
			image: (s, n) => `把 \`${s}\` 的镜像更新为 \`${n}\``,
			gone: (s) => `删除 \`${s}\``,
			exists: (s) => `创建 \`${s}\``,
			nodes: (_, n) => `让集群有 ${n} 个节点`,
			managers: (_, n) => `让集群有 ${n} 个管理节点`,
			availability: (s, n) => `把 \`${s}\` 的可用性设为 ${n}`,
			state: (s, n) => `等集群把 \`${s}\` 标记为 ${n}`,
			off: (s) => `让 \`${s}\` 停止运行`,
			on: (s) => `让 \`${s}\` 运行起来`,
			leader: () => '等集群选出新的领导者',
			lock: () => '开启自动锁定',
			answered: (s) => `访问 \`${s}\`，得到它的响应`,
			port: (s, n) => `为 \`${s}\` 发布 ${n} 端口`,
			label: (s, n) => `给 \`${s}\` 加上标签 \`${n}\``,
			edited: (s) => `修改 \`${s}\``,
			ran: (s) => `执行 \`${s}\``,
			tried: (s) => `试着执行 \`${s}\``
		}
	},
	first: {
		title: '新课程',
		step: '第一步',
		goal: '运行 `web` 的两个副本',
		starting: '`web` 正在启动。'
	},
	post: {
		part: (title, n) => `${title}（第 ${n} 部分）`,
		below: (outer, inner) => `${outer}：${inner}`,
		ready: '这里不用执行这些命令。机器已经准备好，也装好了 Docker。',
		failed: '上一条命令失败了。如果是因为集群还没就绪，稍后再执行一次。'
	},
	simulated: /(?<![^。<>])[^。<>]*模拟[^。<>]*。/g
};
