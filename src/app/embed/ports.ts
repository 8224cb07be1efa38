import { VERSION, type Answer, type Call, type Connect, type Hello, type News } from './protocol.ts';

/**
 * Sends `hello` to the host page and accepts its connections (see protocol.ts).
 * @param handleCall executes a call and returns its result
 * @param initialEvents returns the events to send to each new connection
 * @returns a function that broadcasts an event to all connections
 */
export function openPorts(
	handleCall: (call: Call) => unknown,
	initialEvents: () => Promise<News[]>
): (news: News) => void {
	const ports = new Set<MessagePort>();
	const respond = async (call: Call): Promise<Answer> => {
		try {
			return { type: 'result', id: call.id, value: await handleCall(call) };
		} catch (error) {
			return { type: 'error', id: call.id, message: error instanceof Error ? error.message : String(error) };
		}
	};
	addEventListener('message', ({ source, data, ports: [port] }: MessageEvent<Partial<Connect> | undefined>) => {
		if (source !== parent || data?.type !== 'swarm-lab:connect' || !port) return;
		ports.add(port);
		port.onmessage = ({ data }: MessageEvent<Call>) => void respond(data).then((message) => port.postMessage(message));
		if (data.v !== VERSION)
			port.postMessage({
				type: 'error',
				message: `This embed speaks swarm-lab/${VERSION}, not ${String(data.v)}.`
			} satisfies News);
		void initialEvents().then((all) => all.forEach((news) => port.postMessage(news)));
	});
	// The host's origin is unknown. '*' is safe, because the message contains nothing private.
	parent.postMessage({ type: 'swarm-lab:hello', v: VERSION } satisfies Hello, '*');
	return (news) => ports.forEach((port) => port.postMessage(news));
}
