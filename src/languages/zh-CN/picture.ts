import type { PictureTexts } from '../en/picture.ts';

export const picture: PictureTexts = {
	title: '保存为图片',
	format: '格式',
	formats: { gif: 'GIF 动图', png: 'PNG', svg: 'SVG' },
	drawing: '正在生成图片…',
	ready: (size, seconds) =>
		seconds === undefined ? `图片大小为 ${size}。` : `动图大小为 ${size}，时长 ${seconds} 秒。`,
	captions: {
		noSwarm: '一开始还没有集群',
		noTasks: (nodes) => `一开始，集群有 ${nodes} 个节点，没有任务在运行`,
		tasks: (tasks, nodes, hasHeartbeats) =>
			`一开始，${nodes} 个节点上运行着 ${tasks} 个任务${hasHeartbeats ? '。圆点是心跳' : ''}`,
		managers: (managers, leader) =>
			leader ? `一开始有 ${managers} 个管理节点，领导者是 ${leader}` : '一开始没有领导者',
		laterTasks: '然后用同样的方式替换其余任务'
	},
	play: '播放',
	stop: '停止',
	tooLarge: (scenes, megabytes) =>
		`内容太多了：动图最多 ${scenes} 个画面、${megabytes} MB。请缩短演示过程，或者改存为 PNG。`,
	failed: 'Swarmlab 没能生成这张图片，这不是你的操作造成的。',
	retry: '重试',
	markdown: '贴到文章里的 Markdown',
	copy: '复制 Markdown',
	copied: '已复制。',
	notCopied: '浏览器没能复制，请从文本框里手动复制。',
	hidden: {
		title: '已打码的内容',
		some: '凡是不能确定可以公开的值，Swarmlab 都会打码。发布前请再检查一遍图片。',
		none: 'Swarmlab 没有发现需要打码的内容。发布前请再检查一遍图片。',
		show: '显示',
		after: (label) => `（在 ${label} 之后）`
	},
	folder: {
		title: '保存用于真实服务器的文件夹',
		packing: '正在收集你的文件…',
		failed: '没能生成文件夹。可以在“文件”标签页里逐个下载你的文件。',
		hidden: {
			some: '凡是不能确定可以公开的值，Swarmlab 都会换成占位符，部署前需要你填写。不用保密的值可以选择显示，它们会原样保留。',
			none: 'Swarmlab 没有发现需要打码的内容。公开文件夹之前请再检查一遍。'
		},
		unchecked: '没有放入的内容',
		uncheckedHelp:
			'Swarmlab 无法检查这些内容里有没有密码。确认没有的请勾选，它们才会放进文件夹。脚本要用到文件和命令，用不到注释。',
		comments: '你在文件和命令里写的注释'
	},
	link: { session: '点击图片时打开这个集群', figure: '点击图片时打开可交互的原图' },
	linkHasInput: '链接里有你的命令和文件。其中的密码会被替换，其他打码的值不会。',
	noLink: {
		local: '读者访问不到这个站点，所以没有附上集群的链接。',
		passwords: '这个会话离不开你的某个密码，所以没有附上集群的链接。可以在“分享”里生成链接。',
		long: '这个会话太长，放不进链接，所以没有附上集群的链接。',
		failed: '没能生成集群的链接。'
	},
	save: (format) => `保存为 ${format}`,
	saved: (file) => `已保存为 ${file}。`,
	cancel: '取消',
	close: '关闭'
};
