import type { ExperimentTexts } from '../en/experiment.ts';

export const experiment: ExperimentTexts = {
	title: '实验',
	start: '开始实验',
	again: '重新实验',
	stop: '停止',
	progress: (done, of) => `已完成 ${done} 次模拟，共 ${of} 次`,
	done: (of) => `${of} 次模拟已全部完成。`,
	stopped: (done, of) => `已停止，完成了 ${done} 次模拟，共 ${of} 次。`,
	failed: '实验运行失败。检查网络连接，然后再运行一次。',
	idle: '实验在独立的模拟环境里进行，不会影响你的集群。',
	asTable: '显示为表格',
	worlds: '模拟次数',
	range: (least, most) => `${least} 到 ${most}`,
	legend: '圆点表示所有模拟结果的中位数，竖线表示从最小值到最大值的范围。',
	onPaper: (caption) => `这个实验可以在网页上进行：${caption}`,
	kinds: {
		agreement: {
			x: '管理节点数',
			y: '提交一次修改所需的毫秒数',
			series: ['毫秒'],
			parameter: '相邻管理节点间的延迟',
			value: (value) => `${value} 毫秒`,
			place: (x) => String(x)
		},
		elections: {
			x: '丢失的消息',
			y: '十分钟内发起的选举次数',
			series: ['选举次数'],
			parameter: '管理节点数',
			value: (value) => String(value),
			place: (x) => `${x}%`
		},
		split: {
			x: '两侧的管理节点数（左 | 右）',
			y: '两边各尝试三次修改，成功的次数',
			series: ['左侧', '右侧'],
			parameter: '管理节点数',
			value: (value) => String(value),
			place: (x, parameter) => `${x} | ${parameter - x}`
		}
	}
};
