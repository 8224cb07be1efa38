import type { Net } from './net.ts';
import { filterPacket, isVxlan } from './packet.ts';
import type { RouteOptions } from './connection.ts';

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
	route?: RouteOptions
): void {
	net.ensureInternetHost(to);
	const flow = net.flow(from, to, key, route);
	const answer = (response?: string): void => {
		if (!filterPacket({ flow, isReply: true, bytes: response?.length ?? 0 }, response !== undefined))
			net.sendUntraced(to, from, () => onAnswer(response));
	};
	net.sendUntraced(from, to, () => {
		const { host } = flow.server;
		const rule = filterPacket({ flow, isNew: true, bytes: text.length }, true);
		const entry = host.messageHandlers.get(key);
		if (rule ? rule.target === 'REJECT' && !isVxlan(key) : !entry && !host.distant) answer();
		else if (!rule) entry?.scope.whenThawed(() => entry.handler({ text, answer } satisfies Datagram, from));
	});
}
