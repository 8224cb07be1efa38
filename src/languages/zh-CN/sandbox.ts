import type { SandboxTexts } from '../en/sandbox.ts';

export const sandbox: SandboxTexts = {
	stacks: {
		examples: {
			website: { title: '网站', text: '3 个 nginx 副本，带健康检查。' },
			wordpress: { title: 'WordPress', text: '博客和它的数据库，用到了 secret 和数据卷。' },
			voting: { title: '投票应用', text: 'Docker 的示例应用：5 个服务，2 个网络。' },
			traefik: { title: 'Traefik', text: '一个代理，把请求转发给两个网站。' }
		},
		own: '打开自己的 Compose 文件',
		suggestions: '建议',
		tryOne: '或者试试这些 stack：',
		howToEdit: (tab) => `要编辑文件，可以打开“${tab}”标签页，或者执行`,
		hide: '隐藏建议'
	},
	breaking: {
		first: '从这里开始：',
		visitors: '运行一个网站，让访客来访问',
		break: '制造故障：',
		breakages: {
			workers: '两个工作节点断电',
			worker: '工作节点断电',
			leader: '领导者断电',
			split: '网络分区',
			crash: 'Docker 崩溃',
			freeze: '机器卡死'
		},
		repair: '全部修复'
	},
	start: {
		title: '沙盒',
		lead: '启动一个属于你自己的集群，想试什么都可以。',
		settings: '调整机器配置',
		withStack: '或者从一个应用开始',
		ownStays: '只要不分享会话，文件就只留在你的浏览器里。',
		kind: 'Swarm',
		kinds: { mode: 'Swarm 模式', rc1: '经典版 2014', '1.2.5': '经典版 2016' },
		clientOnly: '没有 Docker',
		managers: '管理节点',
		survives: ['不能容忍故障', '可容忍 1 个故障', '可容忍 2 个故障', '可容忍 3 个故障'],
		workers: '工作节点',
		otherNumber: '或输入其他数量',
		upTo: (most) => `最多 ${most} 个`,
		workersError: (most) => `输入 0 到 ${most} 之间的整数。`,
		start: '初始状态',
		formed: '已组成集群',
		apart: '独立主机',
		docker: 'Docker',
		seed: '种子',
		seedText: '使用相同的种子，模拟过程也会完全相同。',
		seedError: '输入 0 到 4294967295 之间的整数。',
		checkMachines: '先改正机器的名称或内存。',
		go: '启动沙盒',
		needed: (needed, of) => `法定人数：${needed}/${of}`,
		preview: (managers, workers) => `${managers} 个管理节点，${workers} 个工作节点`
	},
	machines: {
		title: '名称和内存',
		hint: '想照着自己的服务器来配置，填好第一行就行，留空的会跟随上一行。',
		name: '名称',
		memory: '内存',
		manager: (n) => `管理节点 ${n}`,
		worker: (n) => `工作节点 ${n}`,
		nameOf: (row) => `${row} 的名称`,
		memoryOf: (row) => `${row} 的内存`,
		problems: {
			characters: () => '名称要以英文字母开头，由字母、数字、连字符和点组成，例如 srv1 或 db-2.example.com。',
			length: (_, most) => `主机名不能超过 ${most} 个字符。`,
			reserved: (name) => `“${name}”在 Swarmlab 里另有含义，换一个名称吧。`,
			taken: (name) => `已经有一台机器叫 ${name} 了。`,
			similar: (name) => `${name} 和另一台机器的名称只有标点不同，需要换一个。`,
			memory: () => '输入 64 MB 到 64 TB 之间的大小，并带上单位，例如 4 GB 或 512M。'
		}
	},
	adding: {
		title: '添加机器',
		text: '新机器已经装好 Docker，但还不在集群里，需要你自己把它加进去。',
		add: '添加',
		full: (most) => `一个沙盒最多只能有 ${most} 台机器。`,
		checking: '正在检查之前的命令…',
		changes: (name) =>
			`Swarmlab 会重放整个会话，就像 ${name} 一开始就存在一样。下面这条命令的结果会因此改变，之后的命令也可能受影响：`,
		otherName: '如果这条命令用到了这个名称，换个名称就能避免。',
		anyway: '仍然添加'
	},
	joining: {
		label: '如何加入集群',
		outside: (machine) => `${machine} 还没有加入集群。`,
		getCommand: (manager) => `先在 ${manager} 上获取加入命令：`,
		runOn: (manager) => `在 ${manager} 上执行`,
		withoutToken: '要加入集群，执行：',
		noSwarm: '先在任意一台机器上创建集群：',
		noQuorum: '等管理节点重新选出领导者，它才能加入。',
		hide: '隐藏这条提示'
	},
	stored: {
		title: '最近的沙盒',
		unnamed: (machines) => `${machines} 台机器的沙盒`,
		running: '正在使用',
		about: (machines, clock) => `${machines} 台机器，运行了 ${clock}`,
		name: '沙盒名称',
		keepName: '保存名称',
		rename: '重命名',
		renameOne: (name) => `重命名“${name}”`,
		remove: '删除',
		removeOne: (name) => `删除“${name}”`,
		removeTitle: (name) => `删除“${name}”？`,
		removeText: '删除后无法恢复。如果想留一份，可以先打开这个沙盒并保存录制。'
	}
};
