import { DIAGRAM_KEYS } from '../../../core/lesson/lesson-types.ts';
import type { PageTexts } from '../../en/page.ts';

export const frame: Pick<
	PageTexts,
	| 'product'
	| 'skip'
	| 'top'
	| 'pane'
	| 'languageMissing'
	| 'fileMissing'
	| 'notStarted'
	| 'storageRefused'
	| 'storageFull'
	| 'live'
	| 'keys'
> = {
	product: 'swarmlab',
	skip: { lesson: '跳到课程', terminal: '跳到终端', diagram: '跳到图示' },
	top: {
		contents: '目录',
		sandbox: '沙盒',
		lesson: '课程',
		class: '班级',
		backToLesson: '返回课程',
		share: '分享',
		save: '保存录制',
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
		peekWidth: '小图宽度',
		split: '拆分终端',
		splitFull: '最多可以并排显示三个终端，每台机器一个。',
		closeColumn: (machine) => `关闭 ${machine} 的终端`,
		enlarge: '最大化',
		shrink: '还原',
		fold: '收起课程',
		unfold: '展开课程'
	},
	languageMissing: { title: '无法加载所选语言', text: '检查网络连接后，重新选择语言即可。' },
	fileMissing: {
		title: '页面有一部分内容无法加载。',
		text: '检查网络连接，然后重试。如果仍然不行，刷新页面：Swarmlab 可能刚刚更新过。'
	},
	notStarted: {
		title: '页面无法启动。',
		text: (error) => `刷新页面。如果仍然不行，可以换一个浏览器。错误信息：${error}`
	},
	storageRefused: '浏览器不允许本页面保存数据。离开前，记得把进度保存为文件。',
	storageFull: '浏览器留给本页面的存储空间已满。关闭页面后，最近的操作会丢失，需要的话，可以先保存录制。',
	live: {
		noLeader: '集群没有领导者，暂时无法修改。',
		goal: (goal) => `目标已达成：${goal}`,
		ended: (machine, code) => `${machine} 上的命令已结束，退出码为 ${code}。`
	},
	keys: {
		title: '键盘快捷键',
		single: '在输入框或终端里输入时，单字母快捷键不起作用。',
		enabled: '启用单字母快捷键',
		rows: [
			['Space', '播放或暂停'],
			[',', '后退到上一个事件'],
			['.', '前进到下一个事件'],
			['Ctrl+Z', '撤销上一条命令或故障；加 Shift 则重做'],
			['End 或 Esc', '从回看中回到现在'],
			['[ ]', '上一步、下一步'],
			[DIAGRAM_KEYS, '切换图示'],
			['X', '以文字显示图示'],
			['F', '最大化图示或终端，按 Esc 还原'],
			['T，再按 1–9', '打开某台机器的终端'],
			['L D M E', '转到课程、图示、时间控制、说明'],
			['Enter', '在命令上：先输入，再按一次运行'],
			['H', '显示下一条提示'],
			['B', '显示当前故障'],
			['Esc Esc，再按 Tab', '离开终端'],
			['Ctrl+Shift+C', '复制选中的内容，或上一条命令的输出'],
			['Ctrl+V', '粘贴到终端'],
			['Shift+↑ ↓', '在终端里选择整行'],
			['F2', '插入其他终端显示的令牌或加入命令'],
			['/', '搜索课程和术语'],
			['?', '显示键盘快捷键']
		],
		close: '关闭'
	}
};
