import type { MachineMark } from '../../../core/view/machine-mark.ts';
import type { ManagerSummary, Quorum, RaftManager, RaftViewModel } from '../../../core/view/raft/raft.ts';
import { isLed, isStranded } from '../../../core/view/raft/leaders.ts';
import type { Side } from '../../../core/view/sides.ts';
import type { ClusterTexts } from '../../en/cluster.ts';
import { machine } from './machine.ts';
import { HAN, list } from './phrases.ts';

const AUTOLOCK = '自动锁定已开启：管理节点重启后，需要解锁密钥才能回到集群。';
const percent = (share: number): string => `${Number((share * 100).toFixed(1))}%`;

export const raft: ClusterTexts['raft'] = {
	name: 'Raft 图',
	none: { title: '没有管理节点。', text: '可以创建第一个管理节点。' },
	gone: '这些机器现在都没有在管理集群。',
	autolock: AUTOLOCK,
	outsider: (mark: MachineMark): string => machine.head(mark),
	role: { leader: '领导者', follower: '跟随者', candidate: '候选者', stopped: '已停止', unknown: '未知' },
	roleOf(manager: RaftManager): string {
		const { condition, isStranded, isPresumed } = manager.mark;
		if (isStranded) return '自以为是领导者';
		return condition === 'up'
			? raft.role[manager.role]
			: { off: '断电', paused: '已暂停', locked: '已锁定', down: isPresumed ? '失联' : '已停止' }[condition];
	},
	subtitles: ({ role, term }) => (term > 0 ? [`${raft.role[role]}，任期 ${term}`, raft.role[role]] : [raft.role[role]]),
	sub(manager: RaftManager): string {
		const { granted, needed, of, isPast } = manager.votes;
		switch (manager.role) {
			case 'leader':
				return granted > 0 && !isPast ? `${of} 票中获得 ${granted} 票` : '';
			case 'candidate':
				return `需要 ${needed} 票，已得 ${granted} 票`;
			case 'follower':
				return manager.follows === '' ? '暂无领导者' : `跟随 ${manager.follows}`;
			case 'stopped':
			case 'unknown':
				return '';
		}
	},
	label(manager: RaftManager, isAsked = false): string {
		const sub = manager.mark.isStranded || (isAsked && manager.role === 'candidate') ? '' : raft.sub(manager);
		const term = manager.role === 'unknown' ? '' : `，任期 ${manager.term}`;
		const role = manager.follows === '' ? [raft.roleOf(manager)] : [];
		return [manager.machine, ...role, ...(sub ? [sub] : [])].join('，') + term;
	},
	kind: { V: '投票请求', A: '日志条目', H: '心跳', S: '快照', C: '客户端请求', T: '移交领导权' },
	messageKind: (kind: string, reply: string): string =>
		`${kind}${reply === '+' ? '（同意）' : reply === '-' ? '（拒绝）' : ''}`,
	withLinks(sentence: string, { forwarded, loss, hasAutolock }: RaftViewModel): string {
		const forward = forwarded ? `${forwarded.from} 把请求转发给了 ${forwarded.to}。` : '';
		const lossy = loss > 0 ? raft.loss(loss) : '';
		return sentence + forward + lossy + (hasAutolock ? AUTOLOCK : '');
	},
	loss: (share) => `Raft 消息的丢失率是 ${percent(share)}。`,
	link({ a, b, isCut, delayMs, loss }) {
		const troubles = [delayMs > 0 && `延迟 ${delayMs} 毫秒`, loss > 0 && `丢包 ${percent(loss)}`];
		return `${a}–${b} 的链路${isCut ? '已断开' : troubles.filter(Boolean).join('，')}。`;
	},
	stillCounts: (managers) => `${list(managers)} 已经离开，但还在管理节点的名单上。`,
	tasks: '任务',
	reconnecting: (managers, areCandidates) =>
		`${list(managers)} 还没有重新连上领导者${areCandidates ? '，所以仍在拉票' : ''}。`,
	oldCopies: '带斜纹的任务是旧副本，仍在运行。',
	term: '每次选举都会开始一个新任期。',
	panel: {
		needs: ({ needed, of }) => `法定人数：${of} 个中需要 ${needed} 个`,
		count: ({ of }) => `共 ${of} 个管理节点`,
		running: (managers) => `${managers} 个在运行`,
		onSide: ({ letter, running }) => `${letter} 侧：${running} 个在运行`,
		meaning: ({ needed, of }) =>
			of === 1 ? '每项变更都要靠唯一的管理节点。' : `选举和变更都需要 ${needed} 个管理节点同意。`,
		state({ reachable, needed, hasLeader, of }) {
			if (reachable < needed) return [`只有 ${reachable} 个在线，无法修改集群`, `${reachable} 个在线，未过半`];
			if (!hasLeader) return [`${reachable} 个在运行，但还没有领导者`, '还没有领导者'];
			return [of === 1 ? '管理节点在线' : `${reachable} 个在线，已过半`, `${reachable} 个在线，已过半`];
		},
		side({ letter, running, managers, isMajority, hasOtherSwarm }, hasLeader) {
			const place = `${letter} 侧`;
			if (hasOtherSwarm && !isMajority) return [`${place}：另一个集群`];
			if (managers.length === 0) return [`${place}：没有管理节点`];
			const who = `${place}：${running} 个管理节点`;
			if (!isMajority) return [`${who}，未过半，无法修改集群`, `${place} ${running} 个，未过半`];
			return hasLeader
				? [`${who}，可以修改集群`, `${place} ${running} 个，已过半`]
				: [`${who}，还没有领导者`, `${place}还没有领导者`];
		}
	},
	timer: {
		heading: ['当前的选举倒计时', '倒计时'],
		sends: ['正在发送心跳', '发心跳'],
		unheard: ['多数节点收不到心跳', '心跳不通'],
		hasNoLeader: ['没有领导者', '无领导者'],
		hears: (leader) => [`收到 ${leader} 的心跳`, '有心跳'],
		silent: (seconds) =>
			seconds === undefined ? ['收不到心跳'] : [`无心跳，还剩 ${seconds} 秒`, `剩 ${seconds} 秒`, `${seconds}秒`],
		again: (seconds) => (seconds === undefined ? ['稍后再次拉票'] : [`${seconds} 秒后再次拉票`, `${seconds} 秒`])
	},
	exchange: {
		election: (term) => [`任期 ${term} 的选举`, '选举'],
		members: (machine, isJoin) => `${machine} ${isJoin ? '成为' : '不再是'}管理节点`,
		change: (what) => `变更：${what}`,
		changes: (name) => ({
			new: `创建 ${name}`,
			scale: `副本数改为 ${name}`,
			set: `更新 ${name}`,
			back: `回滚 ${name}`,
			drain: `把 ${name} 设为 Drain`,
			net: `创建网络 ${name}`,
			secret: `保存 secret ${name}`,
			config: `保存 config ${name}`,
			cluster: '修改集群设置'
		}),
		several: ['两侧最近发生的事', '最近'],
		repaired: '网络已恢复',
		justNow: '刚才',
		quiet: ['没有要决定的事，只发送心跳', '暂无变更'],
		stopped: ['它原来是领导者，现在心跳停了', '它的心跳停了', '原领导者'],
		cutOff: ['它的心跳到不了另一侧', '心跳过不去'],
		single: ['唯一的管理节点，一切由它决定', '独自决定'],
		timeout: (seconds) => [seconds ? `等了 ${seconds} 秒，超时` : '等待超时', '超时'],
		ask: ['请投我一票', '请投我一票', '拉票'],
		alone: ['投给自己', '投给自己', '投自己'],
		answers: {
			yes: ['同意'],
			voted: ['拒绝，已投过票', '已投过票', '拒绝'],
			'newer log': ['拒绝，我的日志更新', '你的日志旧', '拒绝'],
			'has leader': ['拒绝，刚收到过心跳', '已有领导者', '拒绝'],
			'later term': ['拒绝，你的任期已过', '任期已过', '拒绝'],
			no: ['拒绝']
		},
		follows: (leader) => [`同意，跟随 ${leader}`, '跟随', '跟随'],
		counting: (votes, needed) => [
			`${votes === 1 ? '自己' : '已得'} ${votes} 票，需要 ${needed} 票`,
			`${votes} 票，还不够`,
			`${votes} 票`
		],
		majority: (votes) => [`加上自己共 ${votes} 票，过半数`, `${votes} 票，过半数`, '过半'],
		won: (votes) => [votes > 1 ? `加上自己共 ${votes} 票，当选` : '1 票，当选', `${votes} 票，当选`, '当选'],
		failed: (votes, needed) => [`只有 ${votes} 票，需要 ${needed} 票`, `${votes} 票，不够`, '不够'],
		command: ['你的命令', '你的命令', '命令'],
		passed: ['转发你的命令', '转发命令', '转发'],
		join: ['申请加入', '申请加入', '加入'],
		read: ['答复查询', '答复查询', '答复'],
		store: ['记下这项变更', '记下变更', '记下'],
		onItsWay: ['还在路上', '还在路上', '…'],
		has: ['也记下变更', '也记下变更', '记下'],
		counts: (have, needed) =>
			needed > 1 ? [`${have} 个已记下，过半，变更生效`, '已过半，生效', '生效'] : ['变更立即生效', '变更生效', '生效'],
		unconfirmed: ['等待过半的节点确认', '等待确认', '等待'],
		soFar: (have, needed) => [`${have} 个已记下，需要 ${needed} 个`, '还没过半', '等待'],
		short: (have, needed) => [`只有 ${have} 个记下，需要 ${needed} 个`, '未过半，未生效', '未生效'],
		brief: { 'no answer': '在吗？', term: '新任期', log: '日志', entry: '记下', heartbeat: '心跳', 'vote?': '拉票' },
		briefTags: { 'stepped down': '卸任', 'no majority': '不够', 'new manager': '已加入' },
		anyone: '你们还在吗？'
	},
	logRule: '粗线标出最后一个已提交的条目。',
	logBehind: (name: string, entries: number, knows: boolean): string =>
		`${name} 缺少最新的 ${entries} 个条目${knows ? '' : '，但自己无从得知'}。`,
	logChange: (index) => [`${index}：新条目`, '新条目'],
	logOlder: '更早的条目',
	logNewer: '更新的条目',
	logOnly: (name: string): string => `${name} 只知道自己的日志。`,
	logEnds: (index: number): string => (index === 0 ? '没有条目' : `到条目 ${index} 为止`),
	snapshotTo: (index: number): string => `快照到 ${index}`,
	cell: (
		machine: string,
		index: number,
		term: number,
		label: string,
		state: 'committed' | 'open' | 'overwritten'
	): string =>
		`${machine}，条目 ${index}，任期 ${term}，${label}，${{ committed: '已提交', open: '未提交', overwritten: '已被覆盖' }[state]}`,
	tolerate({ of, needed, reachable, tolerates, holds }: Quorum): string {
		if (of === 1 && holds) return '唯一的管理节点一旦丢失，集群也就没了';
		if (!holds) return `还需要恢复 ${needed - reachable} 个管理节点`;
		if (tolerates === 0) return `${of} 个管理节点都不能出故障`;
		if (reachable === of) return `${of} 个管理节点中允许 ${tolerates} 个出故障`;
		const more = reachable - needed;
		return more === 0 ? '不能再有管理节点出故障' : `还允许 ${more} 个管理节点出故障`;
	},
	sideSentence(side: Side, hasLeader: boolean, isAsked: boolean): string {
		const who = `${side.letter} 侧（${list(side.machines)}）`;
		if (isAsked) return `${who}有 ${side.running} 个管理节点在运行`;
		if (side.isMajority && !hasLeader) return `${who}是多数派，但选出领导者后才能修改集群`;
		if (side.isMajority) return `${who}是多数派，仍然可以修改集群`;
		if (side.hasOtherSwarm) return `${who}自成一个集群，有自己的领导者`;
		return side.managers.length === 0
			? `${who}没有管理节点：任务照常运行，但没有节点能管理它们`
			: `${who}是少数派：任务照常运行，但无法修改集群`;
	},
	disk: {
		heading: ['每块磁盘上有什么，被偷后能读到什么', '磁盘被偷'],
		table: { caption: '如果磁盘被偷', head: ['机器', '磁盘上的内容', '后果'] },
		content: {
			open: ['加密的日志，密钥就在旁边', '日志和密钥'],
			locked: ['加密的日志，密钥也已加密', '密钥已加密'],
			worker: ['没有 Raft 日志', '没有日志']
		},
		loss({ kind, secrets }) {
			if (kind === 'locked') return ['没有解锁密钥，小偷什么也读不到', '需要解锁密钥', '读不到'];
			if (kind === 'worker') return ['小偷找不到集群的机密', '没有机密'];
			if (secrets.length === 0) return ['小偷能读到整份日志', '能读到'];
			const named = list(secrets);
			return [`小偷能读到整份日志，包括 ${named}`, `小偷能读到 ${named}`, `泄露 ${named}`, '能读到'];
		}
	},
	belief: {
		head(belief: ManagerSummary): string {
			if (belief.role === 'stopped') return '已停止';
			if (belief.role === 'leader') return `认为自己是任期 ${belief.term} 的领导者`;
			return belief.leader === ''
				? `认为任期 ${belief.term} 还没有领导者`
				: `认为任期 ${belief.term} 的领导者是 ${belief.leader}`;
		},
		heading: ['各管理节点认为的情况', '各自的看法'],
		leader({ role, leader }) {
			if (role === 'leader') return ['我是领导者'];
			return leader === '' ? ['没有领导者'] : [`领导者是 ${leader}`, `跟随 ${leader}`];
		},
		nodes({ readyNodes, otherNodes }) {
			const others = otherNodes.map(({ name, state }) => `${name} ${state}`);
			return [[`${readyNodes} 个节点 Ready`, ...others].join('，'), `${readyNodes} 个 Ready`];
		},
		service: ({ name, running, wanted }) => [`${name}：${running}/${wanted} 运行中`, `${name} ${running}/${wanted}`],
		change({ kind, to, have, needed }) {
			if (kind === 'leads') return ['可以修改集群', '能修改'];
			if (kind === 'passes') return [`可以通过 ${to} 修改集群`, '能修改'];
			return [
				`无法修改集群：${kind === 'alone' ? `需要 ${needed} 个，只能联系到 ${have} 个` : '没有领导者'}`,
				'不能修改'
			];
		}
	},
	sentence(view: RaftViewModel, isAsked = false): string {
		const { quorum, leader, term, seenBy, managers } = view;
		if (managers.length === 0 && view.hadManagers) return `没有管理节点。${raft.gone}`;
		if (managers.length === 0) return '没有管理节点。执行 docker swarm init 可以创建第一个管理节点。';
		const who =
			leader === ''
				? '目前没有领导者'
				: isStranded(view)
					? `${leader} 自以为是任期 ${term} 的领导者`
					: `任期 ${term} 的领导者是 ${leader}`;
		const first = seenBy === '' ? `${who}。` : `据 ${seenBy} 所知，${who}。`;
		if (view.partition) {
			const sides = view.partition.sides
				.map((side, i) => `${raft.sideSentence(side, isLed(view, i), isAsked)}。`)
				.join('');
			return `${first}网络分区把集群分成了 ${view.partition.sides
				.map(({ letter }) => letter)
				.sort()
				.join('、')} ${HAN[view.partition.sides.length] ?? view.partition.sides.length}侧。${sides}`;
		}
		const lost = managers.filter(({ reachable }) => !reachable).map(({ machine }) => machine);
		if (isAsked)
			return `${first}集群有 ${quorum.of} 个管理节点${lost.length > 0 ? `，无法联系到 ${list(lost)}` : ''}。`;
		if (quorum.of === 1)
			return `${first}${lost.length === 0 ? `${managers[0]!.machine} 是集群唯一的管理节点，没有它就无法修改集群。` : '无法联系到唯一的管理节点，所以无法修改集群。'}`;
		if (!quorum.holds)
			return `${first}无法联系到 ${list(lost)}。${quorum.of} 个管理节点中至少要有 ${quorum.needed} 个正常工作，才能修改集群。`;
		if (leader === '' && seenBy === '')
			return `${first}${quorum.of} 个管理节点中有 ${quorum.reachable} 个在运行，选出领导者后才能修改集群。`;
		return lost.length === 0
			? `${first}${quorum.of} 个管理节点都能联系到，其中 ${quorum.needed} 个就足以修改集群。`
			: `${first}无法联系到 ${list(lost)}，但其余 ${quorum.reachable} 个管理节点足以修改集群。`;
	},
	table: {
		caption: '管理节点',
		head: ['管理节点', '角色', '任期', '最新条目', '最新已提交条目', '能否联系到', '投票给'],
		yes: '能',
		no: '不能',
		workers: '工作节点',
		workerHead: ['工作节点', '状态'],
		outsiders: '集群之外的机器',
		outsiderHead: ['机器', '状态'],
		exchange: '最近一次交互',
		timers: '选举倒计时',
		timerHead: ['管理节点', '倒计时'],
		exchangeHead: ['管理节点', '发生了什么'],
		messages: '传输中的消息',
		messageHead: ['发送方', '接收方', '消息', '内容'],
		entries: '日志',
		entryHead: ['序号', '任期', '条目'],
		entry: { committed: '已提交', open: '未提交', overwritten: '已被覆盖' }
	}
};
