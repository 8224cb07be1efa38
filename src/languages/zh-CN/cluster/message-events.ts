import { numberIn, type Sent } from '../../../core/view/text/sent-messages.ts';

export function messageText({ from, to, kind, what, reply }: Sent): string {
	const n = numberIn(what);
	const about = what && `（${what}）`;
	switch (kind) {
		case 'V':
			if (!reply) return `${from} 请 ${to} 在任期 ${n} 投票给自己`;
			return reply === '+' ? `${from} 在任期 ${n} 把票投给了 ${to}` : `${from} 在任期 ${n} 没有把票投给 ${to}`;
		case 'H':
			return reply ? `${from} 回复了 ${to} 的心跳` : `${from} 向 ${to} 发送了心跳`;
		case 'A':
			if (reply === '+') return `${from} 告诉 ${to}，条目 ${n} 及之前的条目都已收到`;
			if (reply === '-')
				return n === ''
					? `${from} 告诉 ${to}，它已经不是管理节点`
					: `${from} 告诉 ${to}，两者的日志在条目 ${n} 处不一致`;
			return what.startsWith('commit ')
				? `${from} 告诉 ${to}，条目 ${n} 及之前的条目都已提交`
				: `${from} 向 ${to} 发送了${what.startsWith('Msg') ? ' Raft 消息' : '日志条目'}${about}`;
		case 'S':
			return `${from} 向 ${to} 发送了快照，包含条目 ${n} 及之前的内容`;
		case 'T':
			return `${from} 请 ${to} ${what === 'take over' ? '接任领导者' : '交出领导权'}`;
		case 'C':
		case 'D':
			if (!reply) return `${from} 向 ${to} 发送了请求${about}`;
			return `${from} ${reply === '+' ? '响应' : '拒绝'}了 ${to} 的请求${about}`;
	}
}
