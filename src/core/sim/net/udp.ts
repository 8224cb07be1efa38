import type { Net } from '../net.ts';
import { filter, isVxlan } from '../packet.ts';
import type { Passage } from './connection.ts';

export interface Datagram {
	text: string;
	answer: (text: string) => void;
}

/** Implements `Net.datagram`. */
export function sendDatagram(
	net: Net,
	from: string,
	to: string,
	key: string,
	text: string,
	onAnswer: (text?: string) => void,
	passage?: Passage
): void {
	net.discover(to);
	const flow = net.flow(from, to, key, passage);
	const answer = (said?: string): void => {
		if (!filter({ flow, isReply: true, bytes: said?.length ?? 0 }, said !== undefined))
			net.quietly(to, from, () => onAnswer(said));
	};
	net.quietly(from, to, () => {
		const { host } = flow.server;
		const rule = filter({ flow, isNew: true, bytes: text.length }, true);
		const entry = host.messageHandlers.get(key);
		if (rule ? rule.target === 'REJECT' && !isVxlan(key) : !entry && !host.distant) answer();
		else if (!rule) entry?.scope.whenThawed(() => entry.handler({ text, answer } satisfies Datagram, from));
	});
}
