import type { ShareTexts } from '../en/share.ts';

export const share: ShareTexts = {
	saveAs: {
		saveAs: '另存为…',
		sh: '在真实机器上执行的脚本（.sh）',
		folder: '用于真实服务器的文件夹（.zip）…',
		help: {
			sh: '脚本会重做你的所有命令，执行前先把占位符换成真正的密码。最后，所有机器都会退出集群。',
			folder: '包含你目前的文件和一个安装脚本，可能是密码的值会换成占位符。'
		},
		md: '命令和输出（.md）',
		cast: 'asciinema 终端录像（.cast）',
		diagram: '图片（.gif、.png 或 .svg）…',
		picture: '保存这张图',
		working: '正在生成文件…',
		saved: (file) => `已保存为 ${file}。`,
		failed: '无法生成文件，可以稍后再试。'
	},
	copyEmbed: {
		copy: '复制嵌入代码',
		step: '只嵌入这一步',
		help: '粘贴到博客文章或其他网页里即可。',
		example: '查看能执行命令的博客示例',
		copied: '嵌入代码已复制。',
		unreachable: (host) =>
			`互联网上的读者访问不到 ${host}。先对文章文件执行“swarmlab site --posts”，再换用它输出的脚本。`,
		notCopied: '浏览器没有完成复制，可以从这里手动复制：'
	},
	puzzle: '作为谜题分享…',
	puzzleHelp: '把你弄坏的集群交给别人来修。',
	note: '留言（可选）',
	copy: '复制链接',
	about: (size, clock) => `${size}，打开后位于 ${clock}`,
	copied: (size, clock) => `链接已复制（${size}），打开后位于 ${clock}。`,
	unreachable: (host) => `能访问 ${host} 的人才能打开它，互联网上的读者打不开。`,
	notCopied: '浏览器不允许本页面复制内容，可以手动复制这个链接：',
	long: (most) => `有些聊天软件（例如 Discord）一条消息最多 ${most} 个字符。`,
	tooLong: (size, most) =>
		`操作太多，放不进链接：链接会有 ${size} 个字符，而很多聊天软件一条消息最多 ${most} 个字符。可以改为发送文件。`,
	failed: '现在无法生成链接。可以改为发送文件。',
	oneBranch: '带上其他分支的话链接会太长，所以链接里只有当前分支。录制文件包含所有分支。',
	embedLacks: {
		branches: '带上其他分支的话代码会太长，所以代码里只有当前分支。',
		session: '这个会话无法放进嵌入代码，读者会得到一个同样规模的新集群。'
	},
	file: '保存用于分享的录制',
	fileHelp: '对方点击页面顶部的“打开文件”就能打开它。',

	says: '分享者的留言：',
	yours: '这是别人分享的内容。你自己在这一课的操作还在。',
	back: '回到我的操作',
	unreadable: '无法打开这个链接。',
	damaged: '链接不完整，或者被改动过。重新复制完整的链接，或者让对方再发一次。',
	large: (megabytes) => `链接解压后超过了 Swarmlab 的上限 ${megabytes} MB。`,
	newer: (version) =>
		`它由更新版本的 Swarmlab 生成（链接格式 ${version}）。联网时刷新页面可以获取新版本，也可以到生成链接的网站打开。`,
	lessonGone: (lesson) => `它属于课程“${lesson}”，而本站没有这一课。`,
	lessonChanged: '链接生成之后，这一课的机器已经改变。',
	differs: {
		title: '重放的结果和生成链接时不一样。',
		text: (was, is) =>
			was === is
				? '节点和服务相同，但细节可能不同。'
				: `节点和服务相同，但细节可能不同。链接由 Swarmlab ${was} 生成，而这里是 ${is}。`
	}
};
