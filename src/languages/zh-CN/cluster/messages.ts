import { seconds, type MessagesTexts } from '../../../core/view/text/messages.ts';

const WHY_LOST = {
	partition: '两台机器之间的网络已断开',
	loss: '链路不稳定',
	down: '对方机器没有运行',
	'': '链路不稳定'
};

export const messages: MessagesTexts = {
	name: '消息图',
	noSwarm: { title: '还没有管理节点', text: '会创建第一个管理节点。' },
	none: { title: '还没有消息', text: '至少有两个管理节点时，它们之间才会互相发送消息。' },
	filtered: { title: '没有符合条件的消息', text: (n) => `另有 ${n} 条消息没有显示。可以在上方选择要显示的内容。` },
	show: '要显示的消息',
	topics: { votes: '投票', entries: '日志条目', heartbeats: '心跳', requests: '请求' },
	answers: '应答',
	machine: '只看这台机器收发的消息',
	allMachines: '全部管理节点',
	zoomIn: '放大',
	zoomOut: '缩小',
	scale: (time) => `标尺的高度代表 ${time}`,
	duration: (ms) => (ms < 1 ? '不到 1 毫秒' : ms < 1000 ? `${ms} 毫秒` : `${seconds(ms)} 秒`),
	later: (time) => `${time}后`,
	latest: '最新消息',
	term: (n) => `领导者，任期 ${n}`,
	keys: '上下方向键：上一条、下一条消息。加号、减号：缩放。',
	legend: '箭头越斜，消息用时越长。虚线是应答，叉号表示消息丢失。',
	alike: (n) => `这里还有 ${n} 条同类消息，放大后可以逐条查看。`,
	fate({ fate, why, to, latencyMs }) {
		if (fate === 'flying') return `${to} 还没有收到。`;
		if (fate === 'refused') return `${to} 上的 Docker 没有运行，无法接收。`;
		return fate === 'lost' ? `消息丢失了，因为${WHY_LOST[why]}。` : `用时 ${messages.duration(latencyMs)}。`;
	},
	became({ fate, why, latencyMs }) {
		if (fate === 'flying') return '传输中';
		if (fate === 'refused') return '被拒绝，Docker 没有运行';
		return fate === 'lost' ? `已丢失，${WHY_LOST[why]}` : `${messages.duration(latencyMs)}后到达`;
	},
	sentence(sent, missed, leader, seenBy) {
		const who = leader === '' ? '目前没有领导者。' : `${leader} 是领导者。`;
		const whose = seenBy === '' ? '管理节点之间' : `${seenBy} `;
		const some = sent === 0 ? '没有收发消息' : `共收发了 ${sent} 条消息`;
		const lost = missed === 0 ? '' : missed === sent ? '，全部没有送达' : `，其中 ${missed} 条没有送达`;
		return `${who}最近 10 秒内，${whose}${some}${lost}。`;
	},
	table: { caption: '消息（最新的在前）', head: ['时间', '发送方', '接收方', '类型', '结果'] }
};
