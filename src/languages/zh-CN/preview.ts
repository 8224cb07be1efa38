import type { PreviewTexts } from '../en/preview.ts';

export const preview: PreviewTexts = {
	comma: '，',
	steps: (n) => `${n} 步`,
	minutes: (n) => `${n} 分钟`,
	machines: (managers, workers) =>
		workers === 0 ? `${managers} 个管理节点` : `${managers} 个管理节点，${workers} 个工作节点`,
	sandbox: 'Docker Swarm 沙盒',
	elsewhere: 'Docker Swarm 课程',
	machinesLater: '启动后就能看到课程里的机器。',
	head: '就在本页运行一个 Docker Swarm 集群',
	headOf: (machines) => `就在本页运行一个有 ${machines} 台机器的 Docker Swarm 集群`,
	text: '完全在你的浏览器里运行，无需安装，也不会上传任何内容。',
	start: '启动实验',
	watch: '观看演示',
	site: 'Swarmlab：在浏览器里学 Docker Swarm',
	loads: (kB) => `需要加载 ${kB} kB。`,
	open: '打开完整页面',
	run: '运行这些命令',
	noCode: '没有找到代码。把这个元素紧接着放在代码块下面，或者用它包住代码块。',
	starting: '正在启动实验…',
	incident: '故障',
	incidentHead: '这个集群出问题了，你能修好吗？',
	drill: {
		title: '故障演练',
		head: '在模拟集群上测试你的 stack 文件',
		start: '打开故障演练',
		run: '测试这个 stack 文件'
	},
	missing: (name) => `没有名为“${name}”的课程。`,
	closest: '打开名称最接近的课程',
	postCopy: {
		noLesson: (name) => `这里的 Swarmlab 没有收录课程“${name}”。`,
		noFigure: '这里的 Swarmlab 没有收录交互图。',
		more: '如何添加课程和交互图',
		title: '这里的 Swarmlab 专供博客文章使用',
		text: '它只收录了选定的课程和交互图。如果你是博主，想再添加，就重新执行 `swarmlab site --posts`，并在后面写上嵌入它们的文章文件。',
		example: '试试示例文章',
		licenses: '开源许可'
	},
	badge: '在 Swarmlab 中打开',
	badgeWidth: 164,
	frame: (title) => `Docker Swarm 实验：${title}`
};
