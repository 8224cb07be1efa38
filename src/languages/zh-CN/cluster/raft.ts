import type { MachineMark } from '../../../core/view/machine-mark.ts';
import type { ManagerSummary, Quorum, RaftManager, RaftViewModel } from '../../../core/view/raft/raft.ts';
import type { Side } from '../../../core/view/sides.ts';
import type { ClusterTexts } from '../../en/cluster.ts';
import { clock } from '../../../core/view/text/common.ts';
import { machine } from './machine.ts';
import { HAN, list, seconds } from './phrases.ts';

const AUTOLOCK = '自动锁定已开启：管理节点重启后，需要解锁密钥才能回到集群。';

export const raft: ClusterTexts['raft'] = {
	name: 'Raft 图',
	none: { title: '没有管理节点。', text: '可以创建第一个管理节点。' },
	gone: '这些机器现在都没有在管理集群。',
	quorum: '法定人数',
	rings: '跟随者的外圈是选举倒计时，收到领导者（Leader）的心跳就重置。',
	autolock: AUTOLOCK,
	worker(mark: MachineMark): string {
		const kind = mark.shape === 'manager' ? '未参与 Raft' : machine.kind.worker;
		const state = machine.condition[mark.condition] || machine.state(mark);
		return state === 'Ready' ? kind : `${kind}，${state}`;
	},
	outsider: (mark: MachineMark): string => machine.head(mark),
	role: { leader: '领导者', follower: '跟随者', candidate: '候选者', stopped: '已停止', unknown: '未知' },
	roleOf(manager: RaftManager): string {
		const { condition } = manager.mark;
		return condition === 'up'
			? raft.role[manager.role]
			: { off: '断电', paused: '已暂停', locked: '已锁定', down: '已停止' }[condition];
	},
	sub(manager: RaftManager): string {
		const { granted, needed, of, isPast } = manager.votes;
		switch (manager.role) {
			case 'leader':
				return granted > 0 && !isPast ? `获得 ${granted}/${of} 票` : '';
			case 'candidate':
				return `需要 ${needed} 票，已得 ${granted} 票`;
			case 'follower':
				return manager.follows === '' ? '暂无领导者' : `跟随 ${manager.follows}`;
			case 'stopped':
			case 'unknown':
				return '';
		}
	},
	term: (n: number): string => `任期 ${n}`,
	remaining: (ms: number): string => seconds(ms),
	label(manager: RaftManager): string {
		const sub = raft.sub(manager);
		const term = manager.role === 'unknown' ? '' : `，任期 ${manager.term}`;
		return `${manager.machine}，${raft.roleOf(manager)}${sub ? `，${sub}` : ''}${term}`;
	},
	kind: { V: '投票请求', A: '日志条目', H: '心跳', S: '快照', C: '客户端请求', T: '移交领导权' },
	messageKind: (kind: string, reply: string): string =>
		`${kind}${reply === '+' ? '（同意）' : reply === '-' ? '（拒绝）' : ''}`,
	message: (from: string, to: string, kind: string, reply: string, lost: string): string =>
		`${from} 发给 ${to}：${raft.messageKind(kind, reply)}${lost ? '，已丢失' : ''}`,
	forward: '已转发',
	withLinks(sentence: string, { forwarded, loss, hasAutolock }: RaftViewModel): string {
		const forward = forwarded ? `${forwarded.from} 把请求转发给了 ${forwarded.to}。` : '';
		const lossy = loss > 0 ? `Raft 消息的丢失率是 ${Number((loss * 100).toFixed(1))}%。` : '';
		return sentence + forward + lossy + (hasAutolock ? AUTOLOCK : '');
	},
	log: '日志',
	logLegend: '实线：已提交，虚线：未提交',
	logRule: '粗线标出最后一个已提交的条目。',
	logLearns: (names: readonly string[], leader: string, index: number): string =>
		`${list(names)} 收到 ${leader} 的下一条消息后，就会知道条目 ${index} 已提交。`,
	logBehind: (name: string, entries: number, knows: boolean): string =>
		`${name} 缺少最新的 ${entries} 个条目${knows ? '' : '，但自己无从得知'}。`,
	logOlder: '更早的条目',
	logNewer: '更新的条目',
	logPart: (from: number, to: number, last: number): string => `第 ${from}–${to} 条，共 ${last} 条`,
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
	gauge: ({ needed, reachable, hasLeader }: Quorum): string =>
		reachable >= needed && !hasLeader
			? `需要 ${needed} 个管理节点，有 ${reachable} 个在运行，但还没有领导者`
			: reachable >= needed
				? `需要 ${needed} 个管理节点，能联系到 ${reachable} 个`
				: `需要 ${needed} 个管理节点，只能联系到 ${reachable} 个：无法修改集群`,
	tolerate({ of, needed, reachable, tolerates, holds }: Quorum): string {
		if (of === 1) return '唯一的管理节点一旦丢失，集群也就没了';
		if (tolerates === 0) return `${of} 个管理节点都不能出故障`;
		if (!holds || reachable === of) return `${of} 个管理节点中允许 ${tolerates} 个出故障`;
		const more = reachable - needed;
		return more === 0 ? '不能再有管理节点出故障' : `还允许 ${more} 个管理节点出故障`;
	},
	cut: (at: number): string => `${clock(at, false)} 断开`,
	heal: '修复网络',
	side: (side: Side): string => `${side.letter} 侧，${side.isMajority ? '多数派' : '少数派'}`,
	sideShort: (side: Side): string => `${side.letter}，${side.isMajority ? '多数派' : '少数派'}`,
	sideText(side: Side, of: number): string {
		if (side.managers.length === 0) return '没有管理节点';
		const part = `${side.running}/${of} 个管理节点`;
		return side.isMajority ? `${part}，可以修改集群` : `${part}，无法修改集群`;
	},
	sideSentence(side: Side): string {
		const who = `${side.letter} 侧（${list(side.machines)}）`;
		if (side.isMajority) return `${who}是多数派，仍然可以修改集群`;
		return side.managers.length === 0
			? `${who}没有管理节点：任务照常运行，但没有节点能管理它们`
			: `${who}是少数派：任务照常运行，但无法修改集群`;
	},
	seenBy: '各管理节点的视角',
	nobody: '还没有领导者',
	cannot: '无法修改集群',
	belief: {
		head(belief: ManagerSummary): string {
			if (belief.role === 'stopped') return '已停止';
			if (belief.role === 'leader') return `认为自己是任期 ${belief.term} 的领导者`;
			return belief.leader === ''
				? `认为任期 ${belief.term} 还没有领导者`
				: `认为任期 ${belief.term} 的领导者是 ${belief.leader}`;
		},
		columns: { manager: '视角', leader: '领导者', nodes: '节点', change: '能否修改集群' },
		leader(belief: ManagerSummary, now: number): [string, string] {
			if (belief.role === 'leader') return ['自己', `从 ${clock(belief.since)} 开始`];
			if (belief.leader === '') return ['没有', belief.role === 'candidate' ? '正在请求投票' : '正在等待选举'];
			return [belief.leader, `${seconds(Math.max(0, now - belief.heardAt))}前有消息`];
		},
		nodes: (belief: ManagerSummary): [string, string] => [
			`${belief.readyNodes} 个 Ready`,
			[...new Set(belief.otherNodes.map(({ state }) => state))]
				.map(
					(state) =>
						`${belief.otherNodes
							.filter((node) => node.state === state)
							.map(({ name }) => name)
							.join('、')} ${state}`
				)
				.join('，')
		],
		service: (running: number, wanted: number, index: number, isBehind: boolean): [string, string] => [
			`${running}/${wanted} 运行中`,
			isBehind ? `数据落后，只到条目 ${index}` : `数据到条目 ${index}`
		],
		change({ kind, to, have, needed }: ManagerSummary['can']): [string, string] {
			switch (kind) {
				case 'leads':
					return ['能', `需要 ${needed} 个，能联系到 ${have} 个`];
				case 'passes':
					return ['能', `通过 ${to}`];
				case 'stopped':
					return ['不能', '没有运行'];
				case 'votes':
					return ['不能', have >= needed ? '没有领导者' : `需要 ${needed} 个，只有 ${have} 个`];
				case 'alone':
					return ['不能', `需要 ${needed} 个，只能联系到 ${have} 个`];
			}
		}
	},
	sentence(view: RaftViewModel): string {
		const { quorum, leader, term, seenBy, managers } = view;
		if (managers.length === 0 && view.hadManagers) return `没有管理节点。${raft.gone}`;
		if (managers.length === 0) return '没有管理节点。执行 docker swarm init 可以创建第一个管理节点。';
		const who = leader === '' ? '目前没有领导者' : `任期 ${term} 的领导者是 ${leader}`;
		const first = seenBy === '' ? `${who}。` : `据 ${seenBy} 所知，${who}。`;
		if (view.partition) {
			const sides = view.partition.sides.map((side) => `${raft.sideSentence(side)}。`).join('');
			return `${first}网络断开，集群分成了 ${view.partition.sides
				.map(({ letter }) => letter)
				.sort()
				.join('、')} ${HAN[view.partition.sides.length] ?? view.partition.sides.length}侧。${sides}`;
		}
		const lost = managers.filter(({ reachable }) => !reachable).map(({ machine }) => machine);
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
		messages: '传输中的消息',
		messageHead: ['发送方', '接收方', '消息', '内容'],
		entries: '日志',
		entryHead: ['序号', '任期', '条目'],
		entry: { committed: '已提交', open: '未提交', overwritten: '已被覆盖' }
	}
};
