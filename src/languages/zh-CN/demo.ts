import type { DemoTexts } from '../en/demo.ts';

export const demo: DemoTexts = {
	title: '快速认识集群',
	scenes: {
		scale: {
			before: '三台机器上运行着 Web 服务器的 2 个副本。先把它扩容到 6 个。',
			after: '6 个副本都在运行了。来看看集群是怎么做到的。'
		},
		request: {
			before: '每台机器都能在 8080 端口接收请求。发一个请求试试。',
			after: '其中一个副本返回了页面。来看看请求经过了哪里。'
		},
		leader: {
			before: 'mgr1 是领导者，所有变更都由它执行。现在切断它的电源。',
			after: '另外两个管理节点选出了新的领导者。'
		}
	},
	end: '副本恢复到了 6 个，全程不需要人工修复。进入课程后，命令就由你来输入。'
};
