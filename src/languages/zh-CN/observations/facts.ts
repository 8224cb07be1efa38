import type { ListSetting, ScalarSetting } from '../../../core/lesson/explain/facts/settings.ts';
import type { GoalFact, MachineState, Need, Repair } from '../../../core/lesson/explain/goal-fact.ts';
import type { Wording } from '../../../core/lesson/explain/observation.ts';
import { code } from '../../../core/view/text/code.ts';

const BOUNDS = { exactly: '', atLeast: '至少', atMost: '最多' };

const UNWANTED = '，不符合这一步的要求';

const list = (names: readonly string[]): string => names.join('、');

const counted = (count: number, noun: string): string => (count === 0 ? `没有${noun}` : `有 ${count} 个${noun}`);

function needsCount(needs: Need | undefined): string {
	if (!needs || (needs.bound === 'atLeast' && needs.value === 0)) return '';
	if (needs.value === 0) return '，但应该一个也没有';
	return `，${needs.bound === 'atMost' ? '最多只能有' : `${BOUNDS[needs.bound]}需要`} ${needs.value} 个`;
}

function repairing(repair: Repair | undefined, service: string): string {
	if (!repair) return '';
	if (repair.by === 'command') return `执行 ${code(repair.text)}。`;
	if (repair.by === 'option') return `可以用 ${code(repair.text)} 改正。`;
	if (repair.by === 'file') return '在 stack 文件里改正，再重新部署。';
	return `执行 ${code(`docker service rm ${service}`)}，再重新创建。`;
}

const SETTINGS: Record<ScalarSetting, [name: string, unit?: string]> = {
	image: ['镜像'],
	mode: ['模式'],
	hostname: ['主机名'],
	stopSignal: ['停止信号'],
	logDriver: ['日志驱动'],
	healthcheck: ['健康检查'],
	order: ['更新顺序'],
	onFailure: ['更新失败时的动作'],
	restart: ['重启条件'],
	parallelism: ['更新并行数'],
	rollbackParallelism: ['回滚并行数'],
	maxPerNode: ['单节点副本上限'],
	maxAttempts: ['重启次数上限'],
	delay: ['更新间隔', ' 秒'],
	monitor: ['更新观察期', ' 秒'],
	grace: ['停止宽限期', ' 秒'],
	'reserved.memory': ['内存预留', ' MB'],
	'reserved.cpus': ['处理器预留'],
	'limit.memory': ['内存上限', ' MB'],
	'limit.cpus': ['处理器上限']
};

const LISTS: Record<ListSetting, [verb: string, noun: string]> = {
	ports: ['发布', '端口'],
	networks: ['加入', '网络'],
	secrets: ['使用', '机密'],
	configs: ['使用', '配置'],
	constraints: ['设置', '约束'],
	spread: ['设置', '调度偏好'],
	mounts: ['设置', '挂载'],
	env: ['设置', '环境变量']
};

const items = (setting: ListSetting, names: readonly string[]): string =>
	setting === 'ports' ? ` ${list(names)} 端口` : `${LISTS[setting][1]} ${list(names.map(code))}`;

const MACHINES: Record<MachineState, (name: string, plain: string) => string> = {
	off: (name) => `${name} 关机了。在图中点击它就可以开机。`,
	on: (name) => `${name} 还在运行。`,
	poweredWithoutDocker: (name, plain) =>
		`${name} 上的 Docker 没有响应，但机器还没有断电。用 ${code(`fault power off ${plain}`)} 断电。`,
	noDocker: (name) => `${name} 已经通电，但上面的 Docker 没有响应。执行 \`fault repair\` 可以恢复。`,
	notInstalled: (name) => `${name} 还没有安装 Docker。`,
	outside: (name) => `${name} 不在集群里。`,
	inside: (name) => `${name} 还在集群里。`,
	inOtherSwarm: (name) => `${name} 自己另建了一个集群。`,
	joining: (name) => `${name} 还没有成功加入集群。`,
	locked: (name) => `${name} 处于锁定状态。`,
	worker: (name) => `${name} 是工作节点。`,
	manager: (name) => `${name} 是管理节点。`,
	down: (name) => `管理节点联系不上 ${name}。`,
	firewallOn: (name) => `${name} 默认拒绝入站连接。`,
	firewallOff: (name) => `${name} 默认接受入站连接：防火墙没有开启，或者默认策略是 \`allow\`。`
};

const OBJECTS = { service: '服务', network: '网络', secret: '机密', config: '配置', node: '节点', file: '文件' };

export const facts: Wording<GoalFact> = {
	absent: ({ object, name, inStack }) =>
		object === 'file'
			? `文件 ${code(name)} 不存在。`
			: `没有名为 ${code(name)} 的${OBJECTS[object]}${inStack ? `，只有 ${code(inStack)}` : ''}。`,
	present: ({ object, name }) =>
		object === 'node' ? `${code(name)} 还在节点列表里。` : `${OBJECTS[object]} ${code(name)} 还没有删除。`,
	container: ({ name, machine, isRunning }) =>
		isRunning
			? `容器 ${code(name)} 还在 ${code(machine)} 上运行。`
			: `${code(machine)} 上没有名为 ${code(name)} 的容器在运行。`,
	replicas: ({ service, has, needs, repair }) =>
		`${code(service)} 现在${counted(has, '副本')}${needsCount(needs)}。${repairing(repair, service)}`,
	placement: ({ service, node, has, needs }) =>
		`${code(service)} 在 ${code(node)} 上${counted(has, '副本')}${needsCount(needs)}。`,
	occupied: ({ node }) => `${code(node)} 上还有任务在运行。`,
	tasks({ service, are }) {
		const [name, ps] = [code(service), code(`docker service ps --no-trunc ${service}`)];
		return {
			unplaced: `${name} 有任务找不到合适的节点。用 ${ps} 查看原因。`,
			rejected: `${name} 有任务启动不了。用 ${ps} 查看原因。`,
			stopping: `${name} 的容器反复退出。用 ${ps} 和 ${code(`docker service logs ${service}`)} 查找原因。`,
			notRestarted: `${name} 有容器停止了，集群没有启动新的来替换它。`
		}[are];
	},
	noImage: ({ service, image, repair }) =>
		`节点找不到镜像 ${code(image)}，所以 ${code(service)} 启动不了。${repairing(repair, service)}`,
	update({ service, is }) {
		const name = code(service);
		return {
			paused: `${name} 的新任务失败了，所以更新已经暂停。用 ${code(`docker service ps --no-trunc ${service}`)} 查看原因。`,
			rolledBack: `${name} 的上一次更新被回滚了。`,
			notRolledBack: `${name} 还没有回滚。`,
			missing: `${name} 还在运行这一步开始之前的任务。`,
			recreated: `${name} 是新建的服务，不是这一步开始时的那个。`
		}[is];
	},
	setting({ service, setting, has, needs, repair }) {
		const [name, unit = ''] = SETTINGS[setting];
		const value = (one: string | number): string => (typeof one === 'string' ? code(one) : `${one}${unit}`);
		const wanted = !needs
			? has
				? UNWANTED
				: ''
			: needs.value === ''
				? '，但不应该设置'
				: `，应该${BOUNDS[needs.bound]}是 ${value(needs.value)}`;
		const state = has || setting.endsWith('arallelism') ? `的${name}是 ${value(has)}` : `没有设置${name}`;
		return `${code(service)} ${state}${wanted}。${repairing(repair, service)}`;
	},
	settings({ service, setting, has, repair }) {
		const [verb, noun] = LISTS[setting];
		const state = has.length > 0 ? `${verb}了${items(setting, has)}` : `没有${verb}任何${noun}`;
		return `${code(service)} ${state}${repair || has.length > 0 ? UNWANTED : ''}。${repairing(repair, service)}`;
	},
	item: ({ service, setting, item, isThere, repair }) =>
		`${code(service)} ${isThere ? `仍然${LISTS[setting][0]}了` : `没有${LISTS[setting][0]}`}${items(setting, [item])}。${repairing(repair, service)}`,
	variable: ({ service, name, has, needs, repair }) =>
		`${code(service)} 的环境变量 ${code(name)} ${has ? `是 ${code(has)}` : '是空的'}${needs ? `，应该是 ${code(needs)}` : UNWANTED}。${repairing(repair, service)}`,
	target: ({ service, port, has, needs, repair }) =>
		`${port} 端口转发到了 ${code(service)} 容器的 ${has} 端口${needs ? `，应该转发到 ${needs} 端口` : ''}。${repairing(repair, service)}`,
	publishMode: ({ service, isHost }) => `${code(service)} 有端口是${isHost ? '以 host 模式' : '通过路由网格'}发布的。`,
	sharedNetwork: ({ services: [one, other], isShared }) =>
		`${code(one)} 和 ${code(other)} ${isShared ? '还在' : '不在'}同一个网络里。`,
	unpublished: ({ port }) => `没有服务发布 ${port} 端口。`,
	silentPort: ({ service, port, target, machine, isStarting }) =>
		isStarting
			? `${code(service)} 在运行，但里面的应用还没有开始监听端口。`
			: machine
				? `${code(service)} 在运行，但 ${code(machine)} 的 ${port} 端口没有响应。`
				: `${code(service)} 在运行，但 ${port} 端口没有响应。它转发到容器的 ${target} 端口，请确认应用监听的是这个端口。`,
	machine: ({ name, is }) => MACHINES[is](code(name), name),
	availability: ({ node, has, needs }) =>
		`${code(node)} 的可用性是 ${code(has)}` +
		(needs ? `，应该是 ${code(needs)}。执行 ${code(`docker node update --availability ${needs} ${node}`)}。` : '。'),
	label({ node, key, has, needs }) {
		if (has === undefined) return `${code(node)} 没有标签 ${code(needs ? `${key}=${needs}` : key)}。`;
		return `${code(node)} 有标签 ${code(has ? `${key}=${has}` : key)}${needs ? `，应该是 ${code(`${key}=${needs}`)}` : UNWANTED}。`;
	},
	labels: ({ node, has }) =>
		`${code(node)} ${has.length === 0 ? '没有标签' : `的标签是 ${list(has.map(code))}${UNWANTED}`}。`,
	firewall: ({ machine, ports, are }) =>
		are === 'closed'
			? `${code(machine)} 的防火墙不让其他机器访问 ${list(ports)}。`
			: `${code(machine)} 的 ${list(ports)} 对所有人开放。`,
	members: ({ of, has, needs }) =>
		`集群现在${counted(has, of === 'managers' ? '管理节点' : '节点')}${needsCount(needs)}。`,
	leader: ({ has, needs }) => `现在的领导者是 ${code(has)}${needs ? `，应该是 ${code(needs)}` : ''}。`,
	swarm: ({ is }) =>
		({
			missing: '还没有创建集群。',
			leaderless: '集群没有能工作的领导者，所以无法做任何变更。',
			split: '网络分区还没有恢复。',
			whole: '网络没有分区。',
			autolocked: '自动锁定还开着。',
			unlocked: '自动锁定没有开启。'
		})[is],
	file: ({ file, is }) =>
		({
			invalid: `${code(file)} 不是合法的 YAML。在“文件”标签页里打开它，检查缩进、引号，以及有没有重复的键。`,
			undeployed: `${code(file)} 的最新内容还没有部署。`,
			unchanged: `这一步你还没有修改 ${code(file)}。`
		})[is],
	text: ({ file, text, isThere }) => `${code(file)} 里${isThere ? '还有' : '没有'} ${code(text)}。`,
	key({ file, service, key, has, needs }) {
		const owner = service ? `在 ${code(file)} 里，${code(service)} ` : `${code(file)} 里`;
		if (!has) return `${owner}${has === '' ? '还有' : '没有'} ${code(needs ? `${key}: ${needs}` : key)}。`;
		return `${owner}写的是 ${code(`${key}: ${has}`)}${needs ? `，应该是 ${code(needs)}` : UNWANTED}。`;
	},
	noTraffic: ({ command }) => `现在没有访客。用 ${command ? `${code(command)} ` : '`visitors` 加端口号'}生成一些访问。`,
	visitorsFailing: () => '访客最近的请求中有失败的。',
	program({ command, is }) {
		const name = code(command);
		return {
			unrun: `你还没有执行 ${name}。`,
			different: `你执行了 ${name}，但和这个目标要求的不一样。检查一下参数，以及是在哪台机器上执行的。`,
			early: `${name} 执行得太早了，现在再执行一次。`,
			inconclusive: `你执行了 ${name}，但输出里没有需要的结果。检查一下命令，再试一次。`
		}[is];
	},
	noRequest: () => '这一步还没有请求到达已发布的端口。',
	request({ via, port, status, task }) {
		const request = `你的上一个请求发给了 ${code(`${via}:${port}`)}`;
		if (status === 0) return `${request}，没有收到响应。`;
		return status >= 400 || !task ? `${request}，状态码是 ${status}。` : `${request}，由 ${code(task)} 响应。`;
	},
	waiting: ({ on, name }) =>
		({
			starting: `${code(name)} 的任务还在启动。`,
			replacing: `集群正在替换 ${code(name)} 的任务。`,
			removing: `Docker 还在删除网络 ${code(name)}。`,
			leaving: `${code(name)} 上的容器正在停止。`,
			booting: `${code(name)} 还没有就绪。`,
			noticing: `集群还没有把 ${code(name)} 标记为 Down，这最多需要 20 秒。`,
			role: `${code(name)} 正在切换角色。`,
			election: '管理节点需要一点时间来选出领导者。',
			managers: '管理节点之间还在建立连接。',
			requests: '访客的请求都有响应，再观察几秒钟。'
		})[on]
};
