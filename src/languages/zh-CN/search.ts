import type { SearchTexts } from '../en/search.ts';

const MACHINE = '机器 服务器 节点 主机 虚拟机 领导者 一台 两台 几台 machine manager worker node';
const STACK = 'stack compose yaml yml 应用 项目 编排文件 配置文件';
const PEOPLE = '同事 别人 朋友 学生 团队 新人 其他人 队友';
const DOCKER = '标签 约束 副本 任务 容器 端口 网络 密钥 卷 镜像 限制 上限 预留';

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
			text: '在沙盒里点击图下方的“添加机器”，就能得到一台新机器，再由你把它加入集群。',
			asks: [
				`加 新增 新建 再来 再要 再多 买 多一 不够 第四 扩容 扩充 + ${MACHINE} ! ${DOCKER} 内存 加密 加锁 重新加入 领导者`,
				'扩容 扩大 扩展 扩充 + 集群 沙盒 ! 服务 副本'
			]
		},
		setUp: {
			title: '给机器起名字、设置内存',
			text: '新建沙盒时可以调整机器配置，让它和你自己的服务器一样。',
			asks: [
				`名字 名称 命名 改名 起名 内存 规格 自定义 一样 + ${MACHINE} 沙盒 ! ${DOCKER}`,
				'改 设置 自己 + 主机名',
				'沙盒 沙箱'
			]
		},
		whatIf: {
			title: '机器断电、重启或排空会怎样？',
			text: '在沙盒里打开这台机器的菜单，选择“如果……会怎样？”。结果来自克隆的集群，你的集群不会变。',
			asks: [
				`重启 断电 掉电 停电 关机 关掉 下线 维护 + ${MACHINE} ! 策略`,
				`如果 假如 万一 要是 会 能 可以 安全 影响 模拟 + 排空 宕机 挂 坏 故障 崩溃 drain + ${MACHINE}`,
				'断电 停电 重启 宕机 + 怎样 怎么样 影响 后果'
			]
		},
		puzzle: {
			title: '把弄坏的集群作为谜题分享',
			text: '在沙盒里制造故障，再从“分享”菜单选择“作为谜题分享”。同事打开链接就能动手修。',
			asks: ['谜题 出题 道题 题目', `${PEOPLE} + 修 排查 排障 解决 练 考 培训`, '分享 发给 + 故障 坏 沙盒 问题']
		},
		stack: {
			title: '试试自己的 stack 文件',
			text: '在新的沙盒里打开你的 Compose 文件并部署。文件只留在你的浏览器里。',
			asks: [`自己 我的 我们 + ${STACK}`, '上传 粘贴 打开 导入 加载 试 + stack compose yaml yml']
		},
		drill: {
			title: '给你的 stack 做一次故障演练',
			text: '在正式部署之前，先看看出故障时访客会遇到什么。',
			asks: [
				'演练 演习 校验 试运行 流水线',
				`测试 检查 验证 隐患 问题 可靠 扛 高可用 + ${STACK} ! 健康`,
				'上线前 部署前 发布前 + 测 检查 验证'
			]
		},
		import: {
			title: '导入真实的集群',
			text: '“swarmlab import”命令能把它复制到模拟器里，不会做任何改动。点击查看步骤。',
			asks: [
				'导入 ! compose yaml yml 镜像 进度',
				'复制 克隆 拷贝 搬进 搬过来 放进来 弄进来 复现 + 集群 环境 swarm ! 文件 镜像',
				'真实 现有 线上 生产 公司 + 集群 环境 swarm + 模拟 沙盒 这里 用'
			]
		}
	},
	importing: {
		run: '按照 README 安装 Swarmlab 的命令行工具，然后在能连上管理节点的电脑上执行：',
		open: '再在本页的菜单里选择“打开文件”，打开 swarm.json。可能是密码的值都会被隐藏。'
	}
};
