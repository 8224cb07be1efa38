import type { PageTexts } from '../../en/page.ts';

const BLANKS: Readonly<Record<string, string>> = {
	'worker-token': '工作节点 token',
	'manager-token': '管理节点 token',
	'unlock-key': '解锁密钥',
	'cluster-token': '集群 token'
};

export const lesson: Pick<PageTexts, 'command' | 'goals' | 'step' | 'hint' | 'term' | 'experiment' | 'print'> = {
	command: {
		hintWidth: 94,
		click: '点击输入',
		again: '再点一次或按 ↵ 运行',
		running: '运行中…',
		exit: (code) => `退出码 ${code}`,
		down: (machine) => `${machine} 已断电`,
		held: (program) => `${program} 正在等待输入`,
		blank: (name, argument) => (argument ? `${argument} 的容器` : (BLANKS[name] ?? name)),
		blankNeeds(name, argument, machine) {
			if (argument) return `${argument} 没有在 ${machine} 上运行`;
			if (name === 'unlock-key') return '需要先开启自动锁定';
			return name === 'cluster-token' ? '需要先执行 swarm create' : '需要先创建集群';
		},
		run: '运行',
		inside: '在程序里输入的内容',
		typeInside: '点击发送',
		afterCommand: '先运行命令',
		typedInto: (machine) => `已输入到 ${machine}。`,
		label: (machine, command) => `${machine}：${command}`,
		fault: '故障',
		act: '点击运行'
	},
	goals: {
		jump: '查看这一时刻',
		title: '目标',
		state: { todo: '未完成：', underWay: '进行中：', done: '已达成：' },
		notYet: '还没完成：',
		progress: (reached, wanted) => `${reached}/${wanted}`,
		stepDone: '这一步完成了。',
		lessonDone: '这节课学完了。机器还在运行，你可以继续动手试试。'
	},
	step: {
		withoutScripts:
			'这是本课的第一步。模拟集群需要 JavaScript 才能运行。在浏览器设置里启用 JavaScript，然后重新加载页面。',
		of: (n, all) => `第 ${n} 步，共 ${all} 步`,
		back: '上一步',
		hint: '提示',
		next: (title) => `下一步：${title}`,
		nextAnyway: '跳过这一步',
		nextLesson: (title) => `下一课：${title}`,
		challenge: '挑战',
		again: '重做这一步',
		state: {
			todo: '未完成',
			here: '当前步骤',
			done: '已完成',
			assisted: '已完成，看过答案',
			challenge: '挑战',
			skipped: '已跳过'
		},
		skipping: '正在执行这一步的命令…',
		skipped: '你跳过了这一步，其中的命令已自动执行。想自己动手，可以重做这一步。',
		restarted: '机器已重新启动，并自动执行了跳过的命令，否则下一步无法进行。',
		gone: (name, title) => `这节课里已经没有名为“${name}”的步骤，最接近的是“${title}”。`,
		lessonGone: (name, title) => `没有名为“${name}”的课程，最接近的是“${title}”。`,
		progress: '本课步骤',
		jumpTitle: (title) => `跳转到“${title}”？`,
		againTitle: (title) => `重做“${title}”？`,
		jumpText: '机器会重新启动，并自动运行前面各步的命令。你做过的其他改动都会丢失。',
		jumpYes: '重启机器',
		jumpNo: '取消',
		list: '所有步骤',
		notTranslated: '这节课还没有中文版，暂时显示英文版。'
	},
	hint: {
		title: (n) => `提示 ${n}`,
		where: (n) => `提示 ${n}：看哪里`,
		more: '下一条提示',
		showSolution: '查看答案',
		solutionLine: (n, of) => `答案（第 ${n} 行，共 ${of} 行）`,
		nextLine: '显示下一行',
		assisted: '已标记为“看过答案”',
		assistedBefore: '查看答案后，这一步会标记为“看过答案”。',
		nothingThere: '图示里还没有出现你要找的内容。'
	},
	term: {
		other: (name) => `英文：${name}`,
		all: '全部术语',
		title: '本课术语'
	},
	experiment: {
		title: '实验',
		start: '开始实验',
		again: '重新实验',
		stop: '停止',
		progress: (done, of) => `已完成 ${done} 次模拟，共 ${of} 次`,
		done: (of) => `${of} 次模拟已全部完成。`,
		stopped: (done, of) => `已停止，完成了 ${done} 次模拟，共 ${of} 次。`,
		failed: '实验运行失败，重新加载页面试试。',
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
	},
	print: { yourAnswer: '你的答案：', answers: '答案', links: '链接' }
};
