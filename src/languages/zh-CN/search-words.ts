import type { SearchWords } from '../en/search-words.ts';

const MACHINE = '机器 服务器 节点 主机 虚拟机 领导者 一台 两台 几台 machine manager worker node';
const STACK = 'stack compose yaml yml 应用 项目 编排文件 配置文件';
const PEOPLE = '同事 别人 朋友 学生 团队 新人 其他人 队友';
const DOCKER = '标签 约束 副本 任务 容器 端口 网络 密钥 卷 镜像 限制 上限 预留';

export const searchWords: SearchWords = {
	add: [
		`加 新增 新建 再来 再要 再多 买 多一 不够 第四 扩容 扩充 + ${MACHINE} ! ${DOCKER} 内存 加密 加锁 重新加入 领导者`,
		'扩容 扩大 扩展 扩充 + 集群 沙盒 ! 服务 副本'
	],
	setUp: [
		`名字 名称 命名 改名 起名 内存 规格 自定义 一样 + ${MACHINE} 沙盒 ! ${DOCKER}`,
		'改 设置 自己 + 主机名',
		'沙盒 沙箱'
	],
	whatIf: [
		`重启 断电 掉电 停电 关机 关掉 下线 维护 + ${MACHINE} ! 策略`,
		`如果 假如 万一 要是 会 能 可以 安全 影响 模拟 + 排空 宕机 挂 坏 故障 崩溃 drain + ${MACHINE}`,
		'断电 停电 重启 宕机 + 怎样 怎么样 影响 后果'
	],
	puzzle: ['谜题 出题 道题 题目', `${PEOPLE} + 修 排查 排障 解决 练 考 培训`, '分享 发给 + 故障 坏 沙盒 问题'],
	stack: [`自己 我的 我们 + ${STACK}`, '上传 粘贴 打开 导入 加载 试 + stack compose yaml yml'],
	drill: [
		'演练 演习 校验 试运行 流水线',
		`测试 检查 验证 隐患 问题 可靠 扛 高可用 + ${STACK} ! 健康`,
		'上线前 部署前 发布前 + 测 检查 验证'
	],
	import: [
		'导入 ! compose yaml yml 镜像 进度',
		'复制 克隆 拷贝 搬进 搬过来 放进来 弄进来 复现 + 集群 环境 swarm ! 文件 镜像',
		'真实 现有 线上 生产 公司 + 集群 环境 swarm + 模拟 沙盒 这里 用'
	]
};
