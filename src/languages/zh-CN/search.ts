import type { SearchTexts } from '../en/search.ts';

export const search: SearchTexts = {
	try: '输入一个词、一段命令或报错，也可以直接提问，例如“这个节点能重启吗”。',
	terms: '术语',
	steps: '课程',
	count: (terms, steps) => `找到 ${terms} 个术语、${steps} 个步骤`,
	none: (typed) => `没有找到“${typed}”，换个词试试。`,
	explained: '用到这个术语的步骤',
	back: '返回搜索结果',
	close: '关闭搜索',
	abilities: {
		add: {
			title: '添加机器',
			text: '在沙盒里点击图下方的“添加机器”，就能得到一台新机器，再由你把它加入集群。'
		},
		setUp: {
			title: '给机器起名字、设置内存',
			text: '新建沙盒时可以调整机器配置，让它和你自己的服务器一样。'
		},
		whatIf: {
			title: '机器断电、重启或排空会怎样？',
			text: '在沙盒里打开这台机器的菜单，选择“如果……会怎样？”。结果来自克隆的集群，你的集群不会变。'
		},
		puzzle: {
			title: '把弄坏的集群作为谜题分享',
			text: '在沙盒里制造故障，再从“分享”菜单选择“作为谜题分享”。同事打开链接就能动手修。'
		},
		stack: {
			title: '试试自己的 stack 文件',
			text: '在新的沙盒里打开你的 Compose 文件并部署。文件只留在你的浏览器里。'
		},
		drill: {
			title: '给你的 stack 做一次故障演练',
			text: '在正式部署之前，先看看出故障时访客会遇到什么。'
		},
		import: {
			title: '导入真实的集群',
			text: '“swarmlab import”命令能把它复制到模拟器里，不会做任何改动。点击查看步骤。'
		}
	},
	importing: {
		run: '按照 README 安装 Swarmlab 的命令行工具，然后在能连上管理节点的电脑上执行：',
		open: '再在本页的菜单里选择“打开文件”，打开 swarm.json。可能是密码的值都会被隐藏。'
	}
};
