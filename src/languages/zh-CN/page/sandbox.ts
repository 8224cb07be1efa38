import type { PageTexts } from '../../en/page.ts';

export const sandbox: Pick<PageTexts, 'sandbox' | 'recording' | 'outdated' | 'fromLab' | 'otherTab' | 'stopped'> = {
	sandbox: {
		notOpened: '无法打开这个文件。',
		anew: '新建沙盒',
		gone: '这个浏览器里已经没有这个沙盒了。'
	},
	recording: {
		unreadable: (file) => `无法打开 ${file}。`,
		unchanged: '当前会话不受影响。',
		why: {
			json: '这个文件不是有效的 JSON，或者内容不完整。',
			encoding: '这个文件不是以 UTF-8 编码保存的文本。',
			other: '这个文件不是 Swarmlab 的录制文件或进度文件。',
			shape: (field) => `字段“${field}”缺失或无效。`,
			version: (found, known) => `录制文件的格式版本是 ${found}，但本页面最高只能读取版本 ${known}。`,
			era: (era) => `这个录制文件需要 Docker ${era}，但这里没有这个版本。`,
			long: (days, most) => `这个录制文件长达 ${days} 天（虚拟时间），最长只能是 ${most} 天。`,
			size: '文件超过了 Swarmlab 的上限 50 MB。',
			branches: (most, inputs) =>
				`这个会话的分支太多。Swarmlab 的上限是 ${most} 个分支，总共 ${inputs / 1e4} 万次输入。`
		},
		differs: {
			title: '这次回放的结果和当时不同。',
			text: (version, changes) => `录制文件由 Swarmlab ${version} 保存。不同之处：${changes.join('；')}。`,
			change: ({ what, was = '不存在', is = '不存在' }) => `${what} 当时是 ${was}，现在是 ${is}`
		},
		fileName: 'swarmlab-recording.json',
		dismiss: '知道了'
	},
	outdated: {
		title: '这节课改版了，之前的会话没法在课里继续。',
		text: '你的机器和文件都还保存着。',
		open: '在沙盒里打开'
	},
	fromLab: {
		missing: '没能把你在实验里的操作带过来。',
		stillThere: '它们还在原来的页面上。',
		ownStack: '这里已经有你的另一个 stack 文件。',
		useStack: '换成实验里的文件'
	},
	otherTab: {
		lesson: {
			title: '你还在另一个会话里学过这一课。',
			text: '两个会话都已保存。',
			open: '打开另一个会话'
		},
		sandbox: {
			title: '你还在另一个标签页里改动过这个沙盒。',
			text: '当前标签页会改用一份副本，两份都能在“最近的沙盒”里找到。'
		}
	},
	stopped: {
		title: (clock) => `模拟在 ${clock} 停止了，你的内容都还在。`,
		action: 'Swarmlab 自身出了问题，这个操作没有完成。',
		hang: '模拟没有响应，页面已经把它结束了。',
		crash: '上次页面崩溃或关闭时，模拟正忙，所以这次没有自动启动。',
		last: (clock, machine) => `最后一次操作是在 ${clock}${machine && `，机器是 ${machine}`}。`,
		text: '如果从这次操作之前继续，后面的内容以后还能找回。报告问题时可以附上录制文件。',
		before: '从这次操作之前继续',
		replay: '重试',
		save: '保存录制',
		loading: '模拟加载失败。检查网络连接，然后重试。'
	}
};
