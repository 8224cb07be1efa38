import type { PageTexts } from '../../en/page.ts';

export const frame: Pick<
	PageTexts,
	'skip' | 'top' | 'pane' | 'languageMissing' | 'fileMissing' | 'notStarted' | 'storage' | 'live'
> = {
	skip: { lesson: '跳到课程', terminal: '跳到终端', diagram: '跳到图示' },
	top: {
		contents: '目录',
		licenses: '开源许可',
		errors: '报错速查',
		article: '对照原文',
		cheatSheet: '速查表',
		drill: '故障演练',
		sandbox: '沙盒',
		class: '班级',
		backToLesson: '返回课程',
		search: '搜索',
		share: '分享',
		save: '保存录制',
		hasOwnValues: '保存的录制是给你自己的备份，里面有你输入过的全部内容，包括密码。',
		asLesson: '另存为课程草稿',
		open: '打开文件',
		openWhat: '打开录制文件或进度文件',
		language: '语言',
		theme: { label: '主题', system: '跟随系统', light: '浅色', dark: '深色' },
		largeType: '大字模式（用于演示）',
		keys: '键盘快捷键',
		more: '菜单',
		cluster: (managers, workers, docker, seed) =>
			`${managers} 个管理节点，${workers} 个工作节点 | Docker ${docker} | 种子 ${seed}`,
		machines: (machines, docker, seed) => `${machines} 台机器 | Docker ${docker} | 种子 ${seed}`,
		minutes: (n) => `${n} 分钟`,
		steps: (n) => `${n} 步`
	},
	pane: {
		lesson: '课程',
		terminal: '终端',
		diagram: '图示',
		time: '时间控制',
		explanation: '说明',
		lessonWidth: '课程栏宽度',
		terminalHeight: '终端高度',
		split: '拆分终端',
		splitFull: '最多可以并排显示三个终端，每台机器一个。',
		closeColumn: (machine) => `关闭 ${machine} 的终端`,
		enlarge: '最大化',
		shrink: '还原',
		views: '显示的内容',
		fold: '收起课程',
		unfold: '展开课程'
	},
	languageMissing: { title: '无法加载所选语言', text: '检查网络连接后，重新选择语言即可。' },
	fileMissing: {
		title: '页面有一部分内容无法加载。',
		text: '检查网络连接，然后重试。如果仍然不行，刷新页面：Swarmlab 可能刚刚更新过。',
		offline: '网络似乎断开了，而浏览器还没有保存完整的 Swarmlab。先不要关闭或刷新本页面，等网络恢复后再试。'
	},
	notStarted: {
		title: '页面无法启动。',
		text: (error) => `确认网络正常后，刷新页面。如果仍然不行，可以换一个浏览器。错误信息：${error}`
	},
	storage: {
		forbidden: '浏览器不允许本页面保存你的操作。',
		full: '浏览器的存储空间已满，最近的操作没能保存。',
		lost: '关闭页面后，这些改动就会丢失。',
		saveFiles: (isEmbedded) =>
			`离开前先保存为文件，下次在${isEmbedded ? '完整页面的' : ''}菜单里选“打开文件”就能继续。`,
		both: '机器和文件保存在录制里，完成的步骤和答案保存在进度文件里。',
		recordingOf: (name) => `保存录制：${name}`,
		saveStack: '保存 stack 文件',
		sevenDays: '如果七天没有访问本站，Safari 和 iOS 上的所有浏览器都可能清除你的学习记录。',
		beforeBreak: {
			recording: '要隔几天再做的话，先在菜单里选“保存录制”，回来后用“打开文件”恢复。',
			progress: '要隔几天再学的话，先把进度保存为文件，回来后用菜单里的“打开文件”恢复。'
		}
	},
	live: {
		paused: '时间已暂停。',
		resumed: '时间已恢复。',
		noLeader: '集群没有领导者，暂时无法修改。',
		goal: (goal) => `目标已达成：${goal}`,
		next: '按 Alt+Page Down 进入下一步。',
		leave: '按 Alt+J 转到课程和图示。按两次 Esc 再按 Tab 可以离开终端。',
		output: '最近的输出',
		noOutput: '你还没有执行过命令。',
		shortened: (lines) => `输出共 ${lines} 行，以上只是一部分。按 Alt+R 打开“最近的输出”，可以阅读全文。`,
		incomplete: '命令还没输完，按 Ctrl+C 可以取消。',
		running: (machine) => `${machine} 上的命令正在执行。`,
		finished: (machine) => `${machine} 上的命令已执行完毕。`,
		ended: (machine, code) => `${machine} 上的命令已结束，退出码为 ${code}。`
	}
};
