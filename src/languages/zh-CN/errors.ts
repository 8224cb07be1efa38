import type { ErrorTexts } from '../en/errors.ts';

export const errors: ErrorTexts = {
	title: 'Docker Swarm 常见报错',
	lead: '查一查报错是什么意思、该怎么解决，再到浏览器里的模拟集群上动手试一遍。',
	field: '粘贴报错，或其中的一段',
	privacy: '不用删掉你自己的名称和 ID，粘贴的内容不会离开浏览器。',
	withoutScripts: '没有 JavaScript 时，可以用浏览器自带的查找功能。模拟集群需要 JavaScript。',
	quoted: '最匹配的排在最前：',
	similar: '这些条目含有相同的词：',
	none: '没有匹配的条目。如果报错以“…”结尾，用 `docker service ps --no-trunc` 查看完整内容。出问题的节点上，`journalctl -u docker` 里往往有更具体的报错。',
	contents: '目录',
	skip: '跳到正文',
	dark: '深色主题',
	top: '回到顶部',
	topics: {
		joining: '创建和加入集群',
		nodes: '管理节点和工作节点',
		stacks: 'stack 文件、secret 和 config',
		services: '修改和查看服务',
		scheduling: '任务一直 Pending',
		tasks: '任务失败',
		images: '镜像和镜像仓库',
		networks: '网络和端口'
	},
	otherWordings: '其他措辞和相关报错',
	causes: '常见原因',
	first: '先执行这条命令',
	fix: '解决办法',
	repair: '示例是怎么修好的',
	inExample: '我们不了解你的服务器，所以只有不做任何修改的命令才能复制。其余的命令可以到示例里试。',
	onlyInExample: '这个修复过程会删除数据，所以命令只在模拟集群里提供。',
	edit: '{machine} 上的 `{file}` 改了这几行：',
	before: '修改前',
	after: '修改后',
	add: '新增',
	cautions: {
		tasks:
			'在你自己的集群上，这类修改可能替换任务。新任务的匿名卷是空的，具名卷也只有在原节点上才找得到。`docker ps --no-trunc --format "{{.Names}} {{.Mounts}}"` 会列出本节点的挂载，名称是 64 位十六进制数的就是匿名卷。',
		update:
			'换镜像之前，先确认它能拉取到。上次部署失败的话要一并改正，否则会有更多副本停止。服务属于 stack 时，把修改写进 stack 文件。',
		deploy:
			'如果 `docker compose ls` 里还有这个应用，部署前先停掉它，否则两个数据库可能同时读写同一份文件。沿用你平时的 stack 名、变量和选项，例如 `--with-registry-auth`。再次部署有问题的版本，可能让更多副本停止。'
	},
	cases: '你属于哪种情况？',
	checks: '这些检查不会做任何修改。以 root 身份执行，名称换成你自己的。',
	exampleCase: '示例集群就是这种情况。',
	shows: '没看到 `{words}`，就不是这种情况。',
	copy: {
		how: "先把管理节点的 `swarm` 目录复制一份。里面有集群的密钥，副本不要外泄。进入 `docker info -f '{{.DockerRootDir}}'` 显示的目录，执行 `{command}`。",
		idle: '集群节点没在运行，所以复制时不用停止 Docker。',
		running:
			'停止 Docker 后再复制，副本才可靠。但这会停掉本机的容器，开启了自动锁定的管理节点会被锁定，还可能失去法定人数。承受不起，或者手里没有解锁密钥的话，就在 Docker 运行时复制。',
		guide: '阅读 Docker 的备份指南（英文）'
	},
	warning: '注意：',
	guide: '阅读 Docker 官方指南（英文）',
	lesson: '先在课程里演练',
	wait: '等集群完成调整，最多半分钟。',
	waitFor: '等待约 {seconds} 秒。',
	retry: '然后再试一次：',
	see: '现场重现',
	notSimulated: '这条报错没有示例，解决办法来自公开的报告，未在这里验证。',
	source: '公开来源',
	offer: '查看这条报错的说明',
	newTab: '在新标签页中打开',
	found: '报错',
	notFound: '如果这是一条报错，目前还没有收录。',
	all: '全部报错',
	example: '终端里就是这条报错。这是一个单独的集群，在这里的操作不会影响你的课程。',
	setup: '它是怎么出现的',
	preparing: '正在准备出现这条报错的集群…',
	unknown: '这条报错没有示例。',
	failed: '示例无法启动，刷新页面后再试一次。'
};
