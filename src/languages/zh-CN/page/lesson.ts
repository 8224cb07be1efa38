import type { PageTexts } from '../../en/page.ts';

const BLANKS: Readonly<Record<string, string>> = {
	'worker-token': '工作节点 token',
	'manager-token': '管理节点 token',
	'unlock-key': '解锁密钥',
	'cluster-token': '集群 token'
};

/** Says to run a command on its machine, or a fault's card, which has no machine. */
const run = (text: string, machine: string): string => (machine ? `在 ${machine} 上执行 \`${text}\`` : `执行“${text}”`);

export const lesson: Pick<PageTexts, 'command' | 'goals' | 'step' | 'hint' | 'term' | 'print'> = {
	command: {
		hintWidth: 94,
		click: '点击输入',
		tap: '点击运行',
		again: '再点一次或按 ↵ 运行',
		running: '运行中…',
		done: '已运行',
		optional: '可选',
		failedAsPlanned: '失败，符合预期',
		exit: (code) => `退出码 ${code}`,
		down: (machine) => `${machine} 已断电`,
		held: (program) => `${program} 正在等待输入`,
		blank: (name, argument) =>
			argument ? `${argument} 的${name === 'node-address' ? '地址' : '容器'}` : (BLANKS[name] ?? name),
		blankNeeds(name, argument, machine) {
			if (name === 'node-address') return `需要自己输入，并填上 ${argument} 的地址`;
			if (argument) return `${argument} 没有在 ${machine} 上运行`;
			if (name === 'unlock-key') return '需要先开启自动锁定';
			return name === 'cluster-token' ? '需要先执行 swarm create' : '需要先创建集群';
		},
		edit: '先修改命令',
		allOutput: '完整输出',
		answer: '到终端里输入',
		inside: '在程序里输入的内容',
		typeInside: '点击发送',
		afterCommand: '先运行命令',
		label: (machine, command) => `${machine}：${command}`,
		fault: '故障',
		repair: '修复',
		caused: (isRepair, words) => `${isRepair ? '修复' : '故障'}：${words}。`,
		act: '点击运行',
		busy: (machine, program) => `${machine} 上的 \`${program}\` 还在运行。`,
		queued: '等它结束后，这条命令会自动输入。',
		queuedToRun: '等它结束后，这条命令会自动运行。',
		notQueued: '等终端空闲后，再点一次这条命令。',
		stillRunning: '这条命令还在运行。',
		stop: '按 Ctrl-C 中止',
		quit: (program) => `退出 ${program}`
	},
	goals: {
		reached: (count, all) => `${all} 个目标，已达成 ${count} 个`,
		title: '目标',
		state: { todo: '未完成：', underWay: '进行中：', done: '已达成：' },
		waiting: (seconds) => `只要情况不变，再过 ${seconds} 秒就能达成这个目标。`,
		notYet: '还没完成：',
		space: '',
		inVain: '继续等待不会有变化。',
		card: (command, machine) => `光等是达不成这个目标的。接着${run(command, machine)}。`,
		nextCard: (command, machine) => `接下来${run(command, machine)}。`,
		tryHint: '光等是达不成这个目标的，可以看看提示。',
		stillOpen: '这个目标还没有达成。',
		compare: '和参考答案对比',
		moreHelp: '“卡住了？”菜单里还有更多帮助。',
		more: (count) => `后面还有 ${count} 个目标。`,
		progress: (reached, wanted) => `${reached}/${wanted}`,
		todo: {
			question: '先回答问题，也可以跳过它。',
			experiment: '运行实验，等待结果。',
			result: '等待结果。',
			turn: '可选：完成“轮到你了”里的操作，就能看到这一步的其余内容。',
			run: (command, machine) => `可选：${run(command, machine)}，就能看到这一步的其余内容。`,
			left: (command, machine) => `你还没有${run(command, machine)}，后面的步骤可能需要它。`,
			turnLeft: '你还没有完成“轮到你了”里的操作，后面的步骤可能需要它。',
			runLeft: (count) => (count === 1 ? '帮我执行' : '帮我执行剩下的命令'),
			running: (program, machine) => `${machine} 上的 \`${program}\` 还在运行。`
		},
		always: {
			title: '全程要保证：',
			holds: '（是）',
			unknown: '（尚未检查）',
			gap: '（暂时不是）',
			partly: '（部分请求没有响应）',
			broken: '（否）'
		},
		stepDone: '这一步完成了。',
		lessonDone: '这节课学完了。机器还在运行，你可以继续动手试试。'
	},
	step: {
		withoutScripts:
			'这是本课的第一步。模拟集群需要 JavaScript 才能运行。在浏览器设置里启用 JavaScript，然后重新加载页面。',
		of: (n, all) => `第 ${n} 步，共 ${all} 步`,
		back: '上一步',
		watch: '演示',
		watchWhat: '从这一步开始自动演示，你自己的操作会保留。',
		hint: '看提示',
		next: (title) => `下一步：${title}`,
		onward: '下一步',
		onwardLesson: '下一课',
		notOver: '先完成这一步，或者在“卡住了？”里跳过它。',
		notOverLast: '先完成这一步。需要帮助可以打开“卡住了？”。',
		ahead: {
			all: '这一步你已经做过了。',
			some: '这一步你已经做了一部分。',
			commands: '这一步的部分命令你已经提前执行过。如果目标还没有达成，就再执行一次。'
		},
		movedOn: {
			text: '这一步之后集群又有变化，可能和课文对不上。',
			show: '查看当时的集群',
			shown: '现在显示的是这一步结束时的集群。',
			now: '回到现在'
		},
		unfold: '直接显示这一步的其余内容',
		below: {
			text: '下面还有',
			answers: '下面还有选项',
			question: '下面有一个问题',
			next: '接下来：'
		},
		stuck: {
			title: '卡住了？',
			undo: '撤销上一条命令',
			back: '退回到这个操作之前',
			nothingDone: '这一步还没有执行过命令',
			kept: '之前的操作以后还能找回',
			lesson: '重做这节课',
			solution: '查看答案',
			assisted: '这一步会标记为“看过答案”',
			noPoints: '看过答案后，这一步在本次作业中不得分',
			noSolution: '没有可显示的答案',
			played: '自动执行参考答案',
			last: '这已经是最后一步',
			report: '报告问题',
			edit: '编辑这一步',
			editWhat: '在 GitHub 上打开源文件，里面有答案'
		},
		kept: { title: '机器已重置。', text: '之前的操作还保存着。', back: '回到重置前' },
		copied: (files) => `你写的内容已另存为 ${files.join('、')}。`,
		startedOver: {
			title: (era) => `机器已换成 Docker ${era}。`,
			text: '原来的机器仍然保留着。',
			back: '回到原来的机器'
		},
		otherEra: (machines, lesson) =>
			`这些机器运行的是 Docker ${machines}，有些输出可能和课文不同。重做这节课就会换成 Docker ${lesson}。`,
		nextAnyway: '跳过这一步',
		nextLesson: (title) => `下一课：${title}`,
		challenge: '挑战',
		follows: (section) => `原文：${section}`,
		addition: '原文没有的补充',
		sideTrip: { offer: (title) => `选学：${title}`, named: (title) => `${title}（选学）` },
		challengeFirst: '先做挑战',
		lessonFirst: '从头学起',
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
		restarted: '机器已重新启动，并执行了前面各步的参考答案，否则下一步无法进行。',
		gone: (name, title) => `这节课里已经没有名为“${name}”的步骤，最接近的是“${title}”。`,
		noLessons: '这里的 Swarmlab 不含课程。',
		lessonGone: (name, title) => `没有名为“${name}”的课程，最接近的是“${title}”。`,
		progress: '本课步骤',
		jumpTitle: (title) => `跳转到“${title}”？`,
		jumpText: '机器会重新启动，并执行前面各步的参考答案。你写的文件会留一份副本，之前的操作以后也能找回。',
		jumpYes: '重启机器',
		playText: '这一步还没完成，继续的话会在你的机器上执行参考答案。',
		playYes: '执行参考答案',
		jumpNo: '取消',
		list: '所有步骤',
		notTranslated: (language) => `这节课还没有所选语言（${language}）的版本，暂时显示其他语言的。`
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
	print: { yourAnswer: '你的答案：', answers: '答案', links: '链接' }
};
