import type { MessageParams } from '../../core/drill/report.ts';
import type { DrillReportTexts } from '../../core/drill/english/texts.ts';
import { hintFindings } from './drill-hints.ts';
import { proof } from './drill-proof.ts';
import { routeFindings } from './drill-routes.ts';
import { valueFindings } from './drill-values.ts';
import { editor } from './editor.ts';

const CLOSE_PORT =
	'同一网络里的服务互相访问不需要 `ports` 里的这一项，可以删掉。如果集群外的客户端要用，就通过云厂商的防火墙或 `DOCKER-USER` 只放行它们。';
const ALWAYS_RESTART =
	'如果它需要一直运行，就把 `deploy.restart_policy.condition` 设为 `any`，并且不要设置 `max_attempts`。如果它本来就会结束，就写上 `x-swarmlab: {job: true}`。';

const quoted = (lead: string, detail: string): string => (detail === '' ? '' : `${lead}：“${detail}”。`);
const notUp = ({ service, count, total }: MessageParams): string =>
	count === 0 ? `\`${service}\` 一直没能启动。` : `\`${service}\` 的 ${total} 个任务只启动了 ${count} 个。`;
const dropped = ({ count, total }: MessageParams): string => `${total} 个请求中有 ${count} 个失败。`;
const likewise = (count: number): string => (count === 0 ? '' : `另有 ${count} 个路径也是这样。`);
const withPorts = (all: readonly MessageParams[]): string =>
	all.map(({ service, count }) => `\`${service}\`（${count} 端口）`).join('、');
const LEFT = '数据没有跟过来。';
const STAYED = '有问题的版本留在了线上。';
const THINGS: Readonly<Record<string, string>> = { network: '网络', secret: '机密', config: '配置', label: '标签' };

export const drill: DrillReportTexts = {
	findings: {
		...hintFindings,
		...routeFindings,
		...valueFindings,
		invalid: ({ detail }) =>
			detail === ''
				? ['这个文件里没有服务。', '', '把服务写在 `services` 下面。']
				: [
						'Docker 不接受这个文件。',
						quoted('报错是', detail),
						detail.endsWith('no image specified')
							? '每个服务都需要 `image`。如果这个文件是对另一个文件的补充，就把它们放在一起演练。'
							: ''
					],
		refused: ({ detail }) => ['集群拒绝了这个 stack。', quoted('Docker 的报错是', detail), ''],
		noNode: (facts) => [
			notUp(facts),
			facts.detail === '' ? '没有节点满足它的约束。' : quoted('调度器给出的原因是', facts.detail),
			'放宽它的放置规则，或者添加满足条件的节点。'
		],
		noRoom: (facts) => [
			notUp(facts),
			'每个节点上还能预留的内存或 CPU 都不够。',
			'少预留一些。如果你的节点配置更高，可以改在自己集群的拷贝上演练。'
		],
		portTaken: (facts) => [
			notUp(facts),
			'在它能用的每个节点上，端口都已被占用。',
			'使用 `mode: host` 时，每个节点只能运行一个任务。减少副本，或者改用路由网格。'
		],
		noImage: (facts) => [
			notUp(facts),
			`镜像仓库里没有 \`${facts.name}\`。`,
			'检查名称和标签。如果是你自己的镜像，先推送到镜像仓库，再使用推送后的名称。'
		],
		localImage: ({ service, name }) => [
			`\`${service}\` 只能在已有镜像的节点上启动。`,
			`镜像仓库里没有 \`${name}\`，演练把它当成了你自己构建的镜像。`,
			'把它推送到镜像仓库并使用推送后的名称，或者在每个节点上导入它。'
		],
		notPushed: ({ service, name }) => [
			`\`${service}\` 只能在已有镜像的节点上启动。`,
			`\`${name}\` 是你自己构建的，名称里没有镜像仓库地址或账号，其他节点拉取不到你的镜像。`,
			'把它推送到镜像仓库并使用推送后的名称，或者在每个节点上导入它。'
		],
		noCapability: (facts) => [
			`\`${facts.service}\` 无法正常启动。`,
			`镜像需要的权限被 \`cap_drop\` 去掉了。${quoted('日志里写着', facts.detail)}`,
			`加上 \`cap_add: [${facts.name}]\`，或者换一个不以 root 启动的镜像。`
		],
		refusedSysctl: ({ service, name, detail }) => [
			`设置了内核参数 \`${name}\`，\`${service}\` 就无法启动。`,
			`${quoted('每个任务都会报错', detail)}为了测试其余部分，演练时去掉了它。`,
			name === 'kernel.hostname'
				? '改用 `hostname` 字段。'
				: '删掉它，改为在可能运行这个服务的每个节点上，把它写进 `/etc/sysctl.d` 下的文件。'
		],
		rejected: (facts) => [notUp(facts), quoted('节点的报错是', facts.detail), ''],
		unhealthy: (facts) => [
			notUp(facts),
			`它的健康检查一直失败。${quoted('检查的输出是', facts.detail)}`,
			'确认镜像里有这条命令、端口没写错，并且 `start_period` 足够它启动。'
		],
		outOfMemory: (facts) => [notUp(facts), '它因内存不足被杀掉了。', '调高它的内存限制。'],
		exits: ({ service, count, detail }) => [
			`\`${service}\` 一直没能启动。`,
			`它反复退出，退出码是 ${count}。${quoted('日志里写着', detail)}`,
			'检查它的设置和命令。'
		],
		providerOfV2: (facts) => [
			notUp(facts),
			'`swarmMode` 是 Traefik 2 的设置，Traefik 3 不再接受。',
			'删掉它，并把 `providers.docker` 换成 `providers.swarm`。'
		],
		providerOfV3: (facts) => [
			notUp(facts),
			'`providers.swarm` 是 Traefik 3 的设置，Traefik 2 不支持。',
			'升级 Traefik，或者改用 `providers.docker` 并开启 `swarmMode`。'
		],
		ends: ({ service }) => [
			`\`${service}\` 无法持续运行。`,
			'程序一启动就结束了，Swarm 只好反复重启它。',
			'换一条能持续运行的命令。如果它只需要执行一次，就用 `mode: replicated-job`。'
		],
		checkNeverRuns: ({ service }) => [
			`\`${service}\` 永远不会就绪。`,
			'健康检查的列表不以 `CMD` 或 `CMD-SHELL` 开头时，Docker 不会执行它，Swarm 却一直在等它的结果。',
			'在列表最前面加上 `CMD`，或者把 `test` 写成一个字符串。'
		],
		stillStarting: ({ service }) => [
			`等了 15 分钟，\`${service}\` 仍未就绪。`,
			'它也没有失败，所以演练跳过了它。',
			'看看健康检查里的时间是不是太长。'
		],
		wrongPort: ({ service, name, detail }) => [
			`访客访问不到 \`${service}\`。`,
			quoted(`发往 ${name} 的请求失败了`, detail),
			'发布程序实际监听的端口。'
		],
		wrongPortLabel: ({ service, detail }) => [
			`访客访问不到 \`${service}\`。`,
			quoted('请求失败了', detail),
			'把 `loadbalancer.server.port` 标签改成程序实际监听的端口。'
		],
		badAnswer: ({ service, name, detail }) => [
			`\`${service}\` 在运行，但访客打不开页面。`,
			quoted(`发往 ${name} 的请求失败了`, detail),
			'检查它连接其他服务的设置。如果它依赖这个 stack 以外的系统，演练就无法用访客测试它。'
		],
		volumeStays: ({ service, node, name, detail, count }) => [
			LEFT,
			`\`${service}\` 在 ${node} 上重新启动了，而卷 \`${name}\` 里的数据还在 ${detail} 上。${likewise(count)}`,
			'先用 `docker service ps` 查出数据现在在哪个节点，再用 `node.hostname` 或标签约束把服务固定在那里。如果失去这个节点后还得继续运行，就把数据迁到共享存储。'
		],
		folderStays: ({ service, node, name, detail, count }) => [
			LEFT,
			`\`${service}\` 在 ${node} 上重新启动了，而 \`${name}\` 里的数据还在 ${detail} 上。${likewise(count)}`,
			'把它固定在现在存放数据的节点上。如果所有节点共享这个目录，就在 `x-swarmlab` 里接受这个问题。'
		],
		noVolume: ({ service, name, detail, count }) =>
			detail !== ''
				? [
						LEFT,
						`\`${name}\` 指定的数据库文件 \`${detail}\` 不在任何卷里，所以 \`${service}\` 的新任务找不到它。${likewise(count)}`,
						'下次更新前，先从运行中的容器里备份这个文件，放进命名卷，改好路径，再把服务固定在那个节点上。如果它不用保留，就在 `x-swarmlab.data` 里列出真正存数据的路径。'
					]
				: [
						LEFT,
						`\`${name}\` 没有挂载命名卷，所以 \`${service}\` 的新任务拿不到旧任务存在那里的内容。${likewise(count)}`,
						'要保住数据，先把它复制到命名卷，挂载到这里，再把服务固定在那个节点上。如果不需要这些数据，写上 `x-swarmlab: {data: []}`。'
					],
		separateCopies: ({ service, name, count }) => [
			`\`${service}\` 的数据分成了 ${count} 份。`,
			`这些任务共用一个服务名，却看不到彼此的 \`${name}\`。`,
			'选定要保留的那份数据，只在那个节点上运行一个任务。普通文件也可以放到共享存储，数据库文件则不能共用。如果这里存的不是数据，就在 `x-swarmlab.data` 里列出真正的数据路径。'
		],
		ownCopies: ({ service, name, count }) => [
			`\`${service}\` 的数据分成了 ${count} 份。`,
			`这些任务看不到彼此的 \`${name}\`。它们似乎自己组成了集群，演练无法验证这一点。`,
			'如果它们确实会互相复制数据，就在 `x-swarmlab` 里接受这个问题。'
		],
		sameFiles: ({ service, name, detail }) => [
			'两个数据库进程在使用同一份文件。',
			`${service === detail ? `\`${service}\` 的多个任务` : `\`${detail}\` 和 \`${service}\` `}挂载了同一个 \`${name}\`。要么其中一个拿不到锁，要么数据被写坏。`,
			'一份文件只给一个任务用。第二个实例需要单独的卷，并通过数据库自己的复制功能同步。'
		],
		overlaps: ({ service, name }) => [
			'两个数据库进程同时使用了同一份文件。',
			`旧任务还在使用 \`${name}\`，\`${service}\` 的新任务就启动了，数据可能因此损坏。`,
			'把 `update_config.order` 设为 `stop-first`。'
		],
		localPath: ({ service, name, count, total }) => [
			`\`${name}\` 可能只存在于你执行部署的机器上。`,
			`\`${service}\` 可以在 ${total} 个节点上运行，没有这个路径的节点会拒绝它的任务。${likewise(count)}`,
			'配置文件改用 `configs`，代码放进镜像；或者把服务固定在有这个路径的节点上。'
		],
		onWorker: ({ service, node }) => [
			`\`${service}\` 只有在管理节点上才能工作。`,
			`它通过 Docker 套接字读取集群状态，却可能被调度到 ${node} 这样的工作节点，而工作节点会拒绝这类查询。`,
			'给它加上约束 `node.role == manager`。'
		],
		updateWaits: ({ service, detail }) => [
			`\`${service}\` 的更新卡住了。`,
			quoted('没有节点能运行新任务', detail),
			'`start-first` 需要多容纳一个任务。留出余量，或者改用 `stop-first`。'
		],
		updateFails: ({ service, detail }) => [
			`\`${service}\` 的更新没有完成。`,
			`新版本本身没有问题，新任务却失败了。${quoted('Swarm 的报错是', detail)}`,
			'如果两个任务不能同时使用同一份数据，就用 `order: stop-first`；否则给健康检查多留些时间。'
		],
		updateSlow: ({ service, seconds }) => [
			`\`${service}\` 的更新太慢了。`,
			`过了 ${seconds / 60} 分钟还没结束。`,
			'缩短 `delay`，或者调高 `parallelism`。'
		],
		stopsFirst: (facts) => [
			dropped(facts),
			`新任务还没运行，更新就停掉了 \`${facts.service}\` 唯一的任务。`,
			'把 `update_config.order` 设为 `start-first`，并确保服务有健康检查。'
		],
		allAtOnce: (facts) => [
			dropped(facts),
			`更新期间，\`${facts.service}\` 有 ${facts.seconds} 秒没有任何任务在运行。`,
			'每批少更新几个任务，或者把 `update_config.order` 设为 `start-first`。'
		],
		notReady: (facts) => [
			dropped(facts),
			`\`${facts.service}\` 的新任务还没就绪，就收到了请求。`,
			'如果镜像没有自带健康检查，就加上一个。'
		],
		readyTooSoon: (facts) => [
			dropped(facts),
			`\`${facts.service}\` 的新任务还没开始监听，就通过了健康检查。`,
			'让健康检查发送真正的请求。'
		],
		proxyLags: (facts) => [
			dropped(facts),
			`\`${facts.service}\` 的旧任务已经停止，Traefik 还在向它们转发请求。`,
			`加上标签 \`${facts.name}\`，改由 Swarm 选择任务。这要求服务有虚拟 IP，而且会话保持会失效。`
		],
		dropsOthers: (facts) => [
			dropped(facts),
			quoted(`更新 \`${facts.service}\` 时出了错`, facts.detail),
			'加上健康检查和 `order: start-first`，并确认其他服务是用服务名访问它的。'
		],
		needsDowntime: (facts) => [
			dropped(facts),
			`\`${facts.service}\` 必须先停止，新任务才能接手它的数据、工作或端口。`,
			'最好在访问量小的时候更新。如果两个任务可以同时运行，写上 `x-swarmlab: {alone: false}`。'
		],
		noRollback: ({ service, count }) => [
			STAYED,
			`Swarm 发现更新失败了，但没有回滚 \`${service}\`。${count === 0 ? '正常的任务一个也没剩下。' : `还有 ${count} 个旧任务在运行。`}`,
			'把 `update_config.failure_action` 设为 `rollback`。'
		],
		unnoticed: ({ service, total }) => [
			STAYED,
			total > 0
				? `它替换了 \`${service}\` 所有正常的任务，之后也没有回滚。`
				: `新版本无法工作，Swarm 却以为 \`${service}\` 更新成功了。`,
			'加上健康检查，并把 `update_config.failure_action` 设为 `rollback`。'
		],
		passesCheck: ({ service }) => [
			STAYED,
			`新版本从不响应请求，却通过了 \`${service}\` 的健康检查。`,
			'让健康检查发送真正的请求。'
		],
		manualRollback: ({ service }) => [
			STAYED,
			`Swarm 没有回滚 \`${service}\`。`,
			'这样可能更稳妥，因为新版本也许已经转换了数据。更新前先备份，更新时留意结果。'
		],
		rollbackFails: ({ service }) => [
			STAYED,
			`Swarm 开始回滚 \`${service}\`，但没能完成。`,
			'检查 `rollback_config`，确保旧版本有地方启动。'
		],
		oneReplica: ({ service, node, seconds }) => [
			`\`${service}\` 中断了 ${seconds} 秒。`,
			`它唯一的任务在 ${node} 上，Swarm 只能另外启动一个。`,
			'如果多个任务可以同时工作，就至少运行两个副本。'
		],
		oneNode: ({ service, node, seconds }) => [
			`\`${service}\` 中断了 ${seconds} 秒。`,
			`它的任务全在 ${node} 上。`,
			'把任务分散到多个节点。'
		],
		staysWithData: ({ service, node }) => [
			`${node} 断电期间，\`${service}\` 一直不可用。`,
			'它在等存放数据的节点恢复，这样数据才不会丢。',
			'做好备份。要想失去这个节点后还能运行，需要共享存储或数据复制。'
		],
		nowhereElse: ({ service, node }) => [
			`${node} 断电期间，\`${service}\` 一直不可用。`,
			'其他节点都不能运行它。',
			'除非它离不开这台机器，否则放宽约束，让别的节点也能接手。'
		],
		openEverywhere: ({ service, name }) => [
			`\`${service}\` 的数据库端口在每个节点上都对外开放。`,
			`它发布了自己的 ${name} 端口。Swarm 不能把端口限制在 \`127.0.0.1\` 上，ufw 的常规规则也拦不住它。`,
			CLOSE_PORT
		],
		openOnNode: ({ service, name }) => [
			`\`${service}\` 的数据库端口在所在节点上对外开放。`,
			`它把自己的 ${name} 端口发布到了该节点的所有地址上，ufw 的常规规则拦不住它。`,
			CLOSE_PORT
		],
		onlyOnFailure: ({ service }) => [
			`\`${service}\` 以退出码 0 结束后不会恢复。`,
			'使用 `on-failure` 时，Swarm 会认为任务已经完成。很多服务程序在 `docker stop` 之后的退出码就是 0。',
			ALWAYS_RESTART
		],
		neverRestarts: ({ service }) => [
			`\`${service}\` 退出后不会恢复。`,
			'使用 `condition: none` 时，Swarm 不会替换已经结束的任务。',
			ALWAYS_RESTART
		],
		restartsRunOut: ({ service }) => [
			`\`${service}\` 用完重启次数后不会恢复。`,
			'没有设置 `window` 时，相隔几周的失败也会累计到 `max_attempts` 里。',
			'删掉 `max_attempts`，改用 `delay` 来放慢重启。'
		],
		notReplaced: ({ service, node }) => [
			`\`${service}\` 没有恢复。`,
			`失去 ${node} 后，它再也没有任务稳定运行。`,
			'检查 `restart_policy` 是否允许 Swarm 替换任务。'
		],
		needsOther: ({ service, node, name }) => [
			`\`${service}\` 在其他节点上也失败了。`,
			`\`${name}\` 只在 ${node} 上运行，而 \`${service}\` 很可能离不开它。`,
			'如果它的健康检查依赖其他服务，改成只检查它自己。'
		],
		noLeader: ({ service, node }) => [
			service === '' ? '没有管理节点接任领导者。' : `\`${service}\` 没有恢复。`,
			`失去 ${node} 后，集群没有领导者，既不能替换任务，也不能部署。`,
			'集群至少要有三个管理节点，才经得起失去其中一个。'
		],
		missing: ({ name, detail }) => [
			`你的集群里没有${THINGS[detail] ?? ''} \`${name}\`。`,
			'演练时临时创建了一个。',
			'正式部署前要先创建。'
		],
		ignored: ({ name }) => [`Swarm 会忽略 \`${name}\`。`, '', editor.instead[name] ?? ''],
		restartUsed: () => ['`restart` 在 Swarm 里只有部分生效。', '', editor.restartUsed]
	},
	conditions: {
		overlap:
			'前提是新旧任务可以同时运行，而会迁移数据库或执行定时任务的程序往往不行。确认可以，就写上 `x-swarmlab: {alone: false}` 来启用补丁；不行就写 `alone: true`。',
		rollback:
			'新版本迁移过数据后，旧版本还能正常工作，回滚才安全，请先查看它的升级指南。确认可以，就写上 `x-swarmlab: {rollback: true}` 来启用补丁；不行就写 `rollback: false`。',
		server: '一次性任务不要这样改，否则 Swarm 会再执行它一遍。如果它应该持续运行，写上 `x-swarmlab: {job: false}`。',
		check: '有了健康检查才能提供补丁：你可以自己写一个；如果镜像自带，就写上 `x-swarmlab: {healthcheck: true}`。',
		data: '第二个任务要么和它共用数据文件，要么在别的节点上找不到数据，所以这里没有补丁。如果那些文件不用保留，就在 `x-swarmlab.data` 里列出真正存数据的路径。',
		room: '如果集群刚好够运行这个文件，主机端口、资源预留或 `max_replicas_per_node` 会让新任务无处可去，所以这里没有补丁。确认节点有余量后再自己修改。',
		version: '在服务里写提示之前，先把 `version` 提高到 `"3.7"`。',
		byHand: '这一处需要你自己修改，因为自动修改会影响变量或文件里的其他内容。'
	},
	assumptions: {
		variable: ({ name, detail }) => `\`${name}\` 没有设置，演练使用了 \`${detail}\`。你可以在 \`.env\` 里设置它。`,
		dotEnv: ({ name, detail }) =>
			`你会在部署前导出 \`${detail}\` 里的变量（${name}）。\`docker stack deploy\` 不会读取这个文件。`,
		envFile: ({ name }) => `演练拿不到 \`${name}\`，假定必需的设置都写在里面。`,
		content: ({ name }) => `演练拿不到 \`${name}\`，用占位内容代替了它。`,
		path: ({ name }) => `每个节点上都有各自的 \`${name}\`。Swarm 不会创建它，也不会复制它。`,
		network: ({ name }) => `外部网络 \`${name}\` 已经存在。演练时创建了一个。`,
		secret: ({ name }) => `外部机密 \`${name}\` 已经存在。演练时用占位内容创建了一个。`,
		config: ({ name }) => `外部配置 \`${name}\` 已经存在。演练时创建了一个空的。`,
		label: ({ name, node }) => `${node} 带有标签 \`${name}\`，这是演练时加上的。`,
		host: ({ name, node }) => `用 ${node} 代表你的节点 \`${name}\`。`,
		constraint: ({ name }) => `所有节点都满足 \`${name}\`。`,
		swarm: ({ count, total }) =>
			`你的集群和演练用的一样，有 ${count} 个管理节点和 ${total - count} 个工作节点。要测试自己的集群，用 \`--cluster\` 或 \`--from\`。`,
		onManager: ({ service }) => `为了继续测试其他部分，演练把 \`${service}\` 放在了管理节点上。`,
		shared: ({ name, node }) => `\`${name}\` 是不会出故障的共享存储。演练用另一台机器 ${node} 上的 NFS 代替了它。`,
		logging: ({ service, name }) => `日志驱动 \`${name}\` 可以正常工作。演练运行 \`${service}\` 时没有使用它。`,
		unknownImage: ({ service, name, count, seconds, total }) =>
			`Swarmlab 不了解 \`${name}\`，所以 \`${service}\` 运行的是替身：启动 ${seconds} 秒后监听 ${count} 端口，${total > 0 ? '会响应' : '不自带'}健康检查，不依赖其他服务。可以用 \`x-swarmlab\` 里的 \`starts\`、\`healthcheck\` 或 \`job\` 更正。`,
		unknownJob: ({ service, name }) =>
			`\`${service}\` 是一次性任务，\`${name}\` 的替身几秒后就成功退出了。如果它应该持续运行，写上 \`x-swarmlab: {job: false}\`。`,
		built: ({ name }) => `你已经构建并推送了 \`${name}\`，每个节点都能拉取。`,
		cannotRun: ({ service, name, count, seconds }) =>
			`演练缺少 \`${name}\` 需要的文件、设置或工具，所以 \`${service}\` 运行的是替身：启动 ${seconds} 秒后监听 ${count} 端口。`,
		proxy: ({ service, count }) => `访客通过代理访问 \`${service}\`。演练时改走路由网格的 ${count} 端口。`,
		noPage: ({ service, name, count }) => `${name} 返回状态码 ${count} 是正常的。演练没有让访客访问 \`${service}\`。`,
		noVisitors: ({ name }) => `访客的请求到不了 ${name}，演练只观察了任务的状态。`
	},
	mergedAssumptions: {
		variable: (all) =>
			`这些变量没有设置，演练使用了占位值：${all.map(({ name, detail }) => `\`${name}=${detail}\``).join('、')}。你可以在 \`.env\` 里设置它们。`,
		label: (all) => `演练给节点加上了这些标签：${all.map(({ name, node }) => `\`${name}\`（${node}）`).join('、')}。`,
		unknownImage: (all, { seconds, total }) =>
			`Swarmlab 不了解 ${withPorts(all)}的镜像，所以运行的是替身：启动 ${seconds} 秒后开始监听，${total > 0 ? '会响应' : '不自带'}健康检查，不依赖其他服务。可以用 \`x-swarmlab\` 里的 \`starts\`、\`healthcheck\` 或 \`job\` 更正。`,
		cannotRun: (all, { seconds }) =>
			`演练缺少 ${withPorts(all)}需要的文件、设置或工具，所以运行的是替身：启动 ${seconds} 秒后开始监听。`
	},
	outcomes: {
		started: ({ count, seconds }) =>
			count === 0 ? '没有任务失败，也没有需要持续运行的任务。' : `${seconds} 秒后，${count} 个任务已在运行。`,
		updated: ({ seconds }) => `${seconds} 秒后，新任务已在运行。`,
		gap: ({ seconds }) => `其间有 ${seconds} 秒没有任务在运行。`,
		rolledBack: ({ seconds }) => `${seconds} 秒后，Swarm 完成了回滚。`,
		keptRunning: ({ node }) => `${node} 断电后，其他任务照常运行。`,
		cameBack: ({ seconds }) => `${seconds} 秒后，它在另一个节点上恢复运行。`,
		tookOver: ({ node, seconds }) => `${seconds} 秒后，${node} 接任领导者。`
	},
	tests: {
		deploy: () => '部署 stack',
		update: (service) => `更新 \`${service}\``,
		release: (service) => `给 \`${service}\` 发布有问题的版本`,
		power: (service) => `给 \`${service}\` 所在的节点断电`,
		leader: () => '停止领导者'
	},
	proof,
	sentences: (all) => all.join(''),
	visits: ({ served, failed }) =>
		failed === 0 ? '访客没有受到影响。' : `这段时间的 ${served + failed} 个请求中有 ${failed} 个失败。`,
	marks: { passed: '通过', warning: '警告', error: '错误' },
	verdict: (passed, total) =>
		passed === total ? `你的 stack 通过了全部 ${total} 项测试` : `你的 stack 通过了 ${total} 项测试中的 ${passed} 项`,
	startHere: { error: '先修复这个问题：', warning: '先检查这个问题：' },
	refused: '这个文件无法部署',
	assumed: '演练做了哪些假设',
	swarm: ({ managers, workers, cpus, memory, era }) =>
		`集群有 ${managers} 个管理节点和 ${workers} 个工作节点，运行 Docker ${era}。每个节点最多有 ${cpus} 个 CPU 和 ${memory} GiB 内存。`,
	cannot: {
		characters: ({ characters }) => `演练支持的 stack 文件最多 ${characters} 个字符。`,
		services: ({ services }) => `演练支持的 stack 最多 ${services} 个服务。`,
		replicas: ({ replicas }) => `演练支持的 stack 总共最多 ${replicas} 个副本。`,
		swarm: () => '演练需要一个有领导者的集群，而且 Docker 版本要支持 stack。'
	}
};
