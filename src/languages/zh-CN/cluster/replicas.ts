import { errorText } from '../../../core/view/text/trace-texts.ts';
import type { MachineMark } from '../../../core/view/machine-mark.ts';
import type { ReplicasViewModel, ServiceBand, TaskMark, UpdateProgress } from '../../../core/view/replicas/replicas.ts';
import { amountText, freeText, reservedText, resourceText, sideLetter } from '../../../core/view/text/findings.ts';
import type { Rule } from '../../../core/view/replicas/rules.ts';
import { tagOf, withoutNumber } from '../../../core/view/versions.ts';
import { isEnded } from '../../../core/view/task-states.ts';
import type { ClusterTexts } from '../../en/cluster.ts';
import { groupByState, MAX_NAMES, STATES } from '../../../core/view/text/common.ts';
import { machine } from './machine.ts';
import { batch, lasting, list, listSome, pad } from './phrases.ts';
import { chosen, verdict } from './verdicts.ts';

function rule(one: Rule): string {
	switch (one.kind) {
		case 'role':
			return `只在${one.role === 'manager' ? '管理' : '工作'}节点运行`;
		case 'hostname':
			return `${one.isEqual ? '只' : '不'}在 ${one.value} 上运行`;
		case 'label':
		case 'field':
			return `${one.isEqual ? '只用' : '不用'} ${one.key}=${one.value} 的节点`;
		case 'spread':
			return `按 ${one.key} 均匀分布`;
		case 'max':
			return `每个节点最多 ${one.replicas} 个副本`;
		case 'host port':
			return `独占节点的 ${one.port} 端口`;
		case 'reserved':
			return `每个任务预留 ${amountText(one.amount)}`;
	}
}

export const replicas: ClusterTexts['replicas'] = {
	name: '副本图',
	wanted: () => ['期望状态', '期望'],
	noQuorum: ['凑不够法定人数，什么都改不了', '法定人数不足'],
	leaderless: ['没有领导者，什么都改不了', '没有领导者'],
	noServices: '没有服务',
	noSwarm: '还没有集群',
	noManagers: '已没有管理节点',
	side: (index) => `${sideLetter(index)} 侧`,
	free: (reservations) => `剩余 ${freeText(reservations)}`,
	reservations: ({ resource }) => [resource === 'cpus' ? '已预留的 CPU' : '已预留的内存', '已预留'],
	reserved(one) {
		const used = one.parts.length > 0 ? `已预留 ${reservedText(one)}` : '还没有预留';
		return [`${one.resource === 'memory' ? '内存' : ''}共 ${resourceText(one.resource, one.total)}，${used}`, used];
	},
	share: (service, size) => [`${service} 预留 ${size}`, `${service}：${size}`, size],
	lacking: (size) => [`${size} 放不下`, `+ ${size}`, size],
	rule,
	rulesSentence: ({ name, rules }) => `服务 ${name} 的规则：${rules.map(rule).join('，')}。`,
	pending: (tasks) => `${tasks} 个任务等待中`,
	noNode: (reasons) => `没有合适的节点${reasons.length > 0 ? `（${reasons.join('；')}）` : ''}`,
	dated: (words, ms) => `${words}，${lasting(ms)}前`,
	availability: { drain: ['Drain：不运行任务', 'Drain'], pause: ['Pause：不接收新任务', 'Pause'] },
	countPending: ({ running, wanted }) => `${running}/${wanted}，等待中`,
	oldCopies: (tasks) => `另有 ${tasks} 个旧副本`,
	twiceSentence: ({ name, node }) => `${name} 同时运行着两份：管理节点联系不上 ${node}，那里的旧副本仍在运行。`,
	version: ({ version, difference, imageAge, image }) =>
		imageAge ? `${imageAge === 'old' ? '旧' : '新'}版 :${tagOf(image)}` : replicas.versionName(version, difference),
	versionName: (label, difference) =>
		difference
			? { 'old settings': '旧设置', 'new settings': '新设置', 'old image': '旧镜像', 'new image': '新镜像' }[difference]
			: withoutNumber(label),
	verdict,
	chosen,
	refusedFor: (task, reason) => `${task} 不能放在这里：${reason}`,
	refusedBriefly: (task, reason) => `${task}：${reason}`,
	goesTo: (node) => `分配给 ${node}`,
	turnover: { created: '刚创建', started: '刚启动', replaced: '正在被替换' },
	tagged: (tasks, tag) => `${listSome(tasks).trimEnd()}：${tag}`,
	downIn: (ms) => [`没有心跳，${lasting(ms)}后标记为 Down`, `${lasting(ms)}后标记为 Down`, `${lasting(ms)}后算下线`],
	nextIn: (ms) => [`${lasting(ms)}后轮到下一批`, `${lasting(ms)}后继续`, lasting(ms)],
	abandoned(nodes: ReplicasViewModel['abandoned']): string {
		const where = nodes.map(({ machine, running }) =>
			running > 0 ? `${machine} 上还有 ${running} 个容器在运行。` : `${machine} 仍是它的成员。`
		);
		return ['最后一个管理节点已离开集群。', ...where].join('');
	},
	old: '目前没有领导者，这里显示的是管理节点最后保存的状态。',
	run({ mode, running, wanted, slots }: ServiceBand): string {
		if (mode !== 'replicated-job') return `${running}/${wanted} 运行中`;
		return `${running} 个运行中，${slots.filter(({ state }) => state === 'complete').length}/${wanted} 已完成`;
	},
	counts({ mode, running, wanted, slots }) {
		const count = `${running}/${wanted}`;
		if (mode !== 'replicated-job') return mode === 'global' ? [`全局，${count}`, count] : [count];
		return [`完成 ${slots.filter(({ state }) => state === 'complete').length}/${wanted}`];
	},
	stack: 'Stack',
	noStack: '不属于 Stack',
	asListed: '上次上报的数据',
	listed: ({ listed, wanted }: ServiceBand): string => `管理节点仍显示 ${listed}/${wanted} 运行中。`,
	counted: ({ counted, wanted }) => `docker service ls 显示 ${counted}/${wanted}，因为它把下线节点上的任务也算在内。`,
	countedBriefly: ({ counted, wanted }) => `service ls 仍显示 ${counted}/${wanted}`,
	policies: ({ rules, pace, logDriver }: ServiceBand): string[] => [
		...rules.map(rule),
		...(pace ? [`${batch(pace.parallelism, '更新')}${pace.delayMs > 0 ? `，间隔 ${lasting(pace.delayMs)}` : ''}`] : []),
		...(logDriver ? [`日志驱动 ${logDriver}`] : [])
	],
	ports: (band: ServiceBand): string =>
		band.ports
			.map(
				(port) =>
					`${port.mode === 'host' ? 'host' : '*'}:${port.published} → ${port.target}${port.protocol === 'tcp' ? '' : `/${port.protocol}`}`
			)
			.join('，'),
	updating(update: UpdateProgress): string {
		const [name, to] = {
			updating: ['正在更新', '到'],
			paused: ['更新已暂停', '，目标是'],
			rollback_started: ['正在回滚', '到'],
			rollback_paused: ['回滚已暂停', '，目标是']
		}[update.state] ?? [update.state, ''];
		const parts = [update.image === '' ? name : `${name}${to}${/^[!-~]/.test(update.image) ? ' ' : ''}${update.image}`];
		if (update.config && !update.state.endsWith('paused')) {
			const { parallelism, delayMs, order } = update.config;
			parts.push(batch(parallelism, update.state.startsWith('rollback') ? '回滚' : '更新'));
			if (delayMs > 0) parts.push(`间隔 ${lasting(delayMs)}`);
			parts.push(order === 'stop-first' ? '先停旧任务' : '先启动新任务');
		}
		return parts.join('，');
	},
	updateStates: (update: UpdateProgress, version: string): string[] =>
		[version, ''].map((image) => replicas.updating({ ...update, image, config: undefined })),
	stop: (tasks) => `收到通知：停止 ${listSome(tasks).trimEnd()}`,
	progress: (update: UpdateProgress, wanted: number): string =>
		`已更新 ${update.updated}/${wanted}${update.underWay > 0 ? `，${update.underWay} 个正在更新` : ''}`,
	earlier: (n: number): string => `${n} 个旧任务`,
	waiting: '等待分配节点',
	full: ({ name, subnet, services, tasks, nodes }) =>
		`${name}（子网 ${subnet}）已满：${services} 个服务、${tasks} 个任务和 ${nodes} 个节点各占一个地址`,
	heartbeats: {
		title: (seconds) => `最近 ${seconds} 秒的心跳（× 表示没有收到）`,
		lane: (machine, seconds, missed) =>
			`上一次收到 ${machine} 的心跳是在 ${seconds} 秒前${missed > 0 ? `，之后有 ${missed} 次没有收到` : ''}。`
	},
	state: { ...STATES, lost: '未知', missing: '缺失' },
	health: { starting: '等待健康检查', healthy: '健康', unhealthy: '不健康' },
	states(task: TaskMark, now: number): string[] {
		if (task.isPlain) return [task.isPaused ? '已暂停' : '容器'];
		const line = replicas.line(task, now);
		const code = /non-zero exit \((-?\d+)\)/.exec(task.err)?.[1];
		if (task.copy === 'old') return ['旧副本，仍在运行', '旧副本'];
		if (task.copy === 'new') return ['新副本'];
		if (task.health === 'unhealthy') return [isEnded(task.state) ? '不健康，已停止' : '不健康', '不健康'];
		if (task.stopping && task.state !== 'lost') return ['正在停止'];
		if (task.health === 'starting') return ['等待健康检查', '启动中'];
		if (task.health === 'healthy') return ['健康'];
		switch (task.state) {
			case 'running':
				return ['运行中'];
			case 'pending':
				return ['等待中'];
			case 'lost':
				return [{ runs: '仍在运行', unnoticed: '已停止', down: '失联' }[task.lost || 'down']];
			case 'ready':
				return [...(task.startsAt > now ? [line] : []), '等待启动'];
			case 'failed':
				return code === undefined ? [...(task.err ? [line] : []), '失败'] : [`退出码 ${code}`, '失败'];
			case 'rejected':
				return [line, line.replace(/: .*/, ''), '被拒绝'];
			case 'complete':
				return ['已完成'];
			case 'shutdown':
			case 'remove':
				return ['已停止'];
			case 'orphaned':
				return ['失联'];
			default:
				return [line];
		}
	},
	line(task: TaskMark, now: number): string {
		if (task.isPlain) return task.isPaused ? '已暂停的容器' : '普通容器';
		const age = now - task.since;
		const ago = age < 1000 ? '刚刚' : `${lasting(age)}前`;
		const code = /non-zero exit \((-?\d+)\)/.exec(task.err)?.[1];
		switch (task.state) {
			case 'missing':
				return '缺失';
			case 'lost':
				if (task.copy === 'old') return '旧副本，仍在运行';
				return { runs: '仍在运行', unnoticed: '没有运行', down: '节点失联' }[task.lost || 'down'];
			case 'pending':
				return task.err ? `等待中：${task.err}` : '等待中';
			case 'running':
				if (task.stopping) return '正在停止';
				return `${ago}启动`;
			case 'ready':
				if (task.startsAt > now) return `${lasting(task.startsAt - now + 999)}后启动`;
				return '等待启动';
			case 'failed':
				if (code !== undefined) return `退出码 ${code}，${ago}`;
				return task.err ? errorText(task.err) : `${ago}失败`;
			case 'rejected':
				return errorText(task.err) || '被拒绝';
			case 'complete':
				return `${ago}运行完毕`;
			case 'shutdown':
			case 'remove':
				return `${ago}停止`;
			case 'orphaned':
				return `${ago}失联`;
			case 'new':
				return '刚刚创建';
			default:
				return task.stopping
					? '正在停止'
					: { assigned: '已分配', accepted: '已接受', preparing: '准备中', starting: '启动中' }[task.state];
		}
	},
	label(task: TaskMark, now: number): string {
		const health = task.health && `，${replicas.health[task.health]}`;
		const where = task.node === '' ? '' : `，在 ${task.node} 上`;
		const version = replicas.version(task);
		return `${task.name}${version && ` ${version}`}${where}，${replicas.line(task, now)}${health}`;
	},
	brief(task: TaskMark): string {
		const where = task.node === '' ? '' : `，在 ${task.node} 上`;
		return `${task.name}${where}，${replicas.tally(task)}`;
	},
	tally: (task: TaskMark): string =>
		`${task.stopping ? '正在停止' : replicas.state[task.state]}${task.version && ` ${replicas.versionName(task.version, task.difference)}`}${task.health && `（${replicas.health[task.health]}）`}`,
	status(task: TaskMark, now: number): string {
		const age = lasting(now - task.since);
		if (task.state === 'missing' || task.stopping) return replicas.tally(task);
		return `${replicas.tally(task)}，${isEnded(task.state) ? `${age}前` : `已持续 ${age}`}`;
	},
	why(task: TaskMark): string {
		if (task.copy === 'old') return '这是旧副本：任务已被接替，但容器仍在运行';
		if (task.lost === 'runs') return '容器仍在运行，但管理节点无从得知';
		if (task.lost === 'down') return '节点已经离线，这是管理节点最后得知的状态';
		if (task.lost === 'unnoticed') return '容器没有在运行，但上次报告时还在运行';
		if (task.err !== '') return errorText(task.err);
		const { replaces } = task;
		if (!replaces) return '';
		const { node, state } = replaces;
		if (state === 'rejected') return node === '' ? '接替被拒绝的任务' : `接替被 ${node} 拒绝的任务`;
		if (state === 'failed') return node === '' ? '接替失败的任务' : `接替在 ${node} 上失败的任务`;
		return node === '' ? '接替之前的任务' : `接替 ${node} 上的任务`;
	},
	updateSentence({ name, wanted, update }: ServiceBand): string {
		if (!update) return '';
		const { state, image, config, updated, underWay } = update;
		const doing = state.startsWith('rollback') ? '回滚' : '更新';
		const more = underWay > 0 ? `，${underWay} 个正在${doing}` : '';
		const progress =
			updated === wanted
				? `${name} 的 ${wanted} 个任务都已${doing}。`
				: updated === 0
					? `${name} 的 ${wanted} 个任务都还没有完成${doing}${more}。`
					: `${name} 的 ${wanted} 个任务中，${updated} 个已${doing}${more}。`;
		const what =
			state === 'updating' || state === 'rollback_started'
				? `服务 ${name} 正在${doing}${image && `到 ${image}`}${config ? `，${batch(config.parallelism, doing)}` : ''}`
				: `服务 ${name} 的${doing}已暂停${image && `，目标是 ${image}`}`;
		return `${what}。${progress}`;
	},
	serviceSentence(band: ServiceBand, used: readonly string[], nodes: number, hasOldCopy: boolean): string {
		const { name, wanted, running, mode } = band;
		const finished = band.slots.filter(({ state }) => state === 'complete').length;
		const where =
			used.length <= 3
				? list(used)
				: used.length === nodes
					? `全部 ${nodes} 个节点`
					: `${nodes} 个节点中的 ${used.length} 个`;
		if (mode.startsWith('global'))
			return running === 0 ? `服务 ${name} 没有在任何节点上运行。` : `服务 ${name} 运行在${pad(where)}上。`;
		if (wanted === 0) return `服务 ${name} 的副本数为 0。`;
		const done = finished === 0 ? '' : `有 ${finished} 个任务已运行完毕。`;
		if (wanted === 1) {
			if (running > 0) return `服务 ${name} ${hasOldCopy ? '的新副本' : '唯一的副本'}运行在${pad(where)}上。`;
			return finished > 0 ? `服务 ${name} 唯一的任务已运行完毕。` : `服务 ${name} 唯一的副本没有运行。`;
		}
		if (running === 0) return `服务 ${name} 的 ${wanted} 个副本都没有运行。${done}`;
		const who = `服务 ${name} 的 ${wanted} 个副本${running >= wanted ? '都' : `中有 ${running} 个`}`;
		return used.length === 1 ? `${who}在 ${where} 上运行。${done}` : `${who}在运行，分布在${pad(where)}上。${done}`;
	},
	stackSentence: (stack: string, services: readonly string[]): string => `Stack ${stack} 包含服务 ${list(services)}。`,
	containerSentence: (machine: string, names: readonly string[]): string =>
		`${machine} 上有 ${names.length} 个不属于任何服务的容器${names.length <= MAX_NAMES ? `：${list(names)}` : ''}。`,
	unhealthySentence: (tasks: readonly string[]): string =>
		`${tasks.length <= MAX_NAMES ? `${list(tasks)} ` : `有 ${tasks.length} 个任务`}没有通过健康检查。`,
	sentence(
		{ services: bands, inSwarm, abandoned, isOld, nodeRows }: ReplicasViewModel,
		used: (band: ServiceBand) => readonly string[],
		nodes: readonly MachineMark[]
	): string {
		if (abandoned.length > 0) return replicas.abandoned(abandoned);
		if (!inSwarm) return '还没有集群。执行 docker swarm init 可以创建集群。';
		const services =
			bands.length === 0
				? [`集群有 ${nodes.length} 个节点，但还没有服务。`]
				: bands.flatMap((band) => [
						replicas.serviceSentence(
							band,
							used(band),
							nodes.length,
							nodeRows.some(({ tasks }) => tasks.some(({ service, copy }) => service === band.name && copy === 'old'))
						),
						band.isUnnoticed ? replicas.listed(band) : '',
						replicas.updateSentence(band)
					]);
		const trouble = groupByState(nodes).map((marks) => machine.trouble(marks));
		return [isOld ? replicas.old : '', ...services, ...trouble].join('');
	},
	table: {
		caption: '任务',
		head: ['任务', '节点', '状态', '期望状态', '开始时间', '说明'],
		services: '服务',
		serviceHead: ['服务', 'Stack', '副本', '镜像', '端口', '设置'],
		containers: '普通容器',
		containerHead: ['容器', '机器', '镜像'],
		verdicts: (task) => `调度器为 ${task} 检查节点的结果`,
		verdictHead: ['节点', '结果', '原因'],
		results: { chosen: '选中', suitable: '合适', refused: '排除' },
		countdowns: '倒计时',
		countdownHead: ['名称', '接下来'],
		nodes: '节点',
		nodeHead: ['节点', '状态', '地址']
	}
};
