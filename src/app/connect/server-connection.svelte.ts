import {
	decodeMessage,
	type ClientAction,
	type ActionResponse,
	type FromServer
} from '../../common/connect-protocol.ts';

/** Delay before reconnecting to the server, in ms. */
const RETRY_MS = 2000;

/** The page's connection to `swarmlab connect`. */
export class ServerConnection {
	/** The connection state, or undefined until the first connection attempt finishes. */
	state = $state<'live' | 'lost' | 'replaced' | undefined>();
	private readonly tab = [...crypto.getRandomValues(new Uint32Array(2))].map((n) => n.toString(36)).join('');
	private queue: ClientAction[] = [];
	private isSending = false;
	private isReading = false;

	/** @param onMessage called for each message from the server, and awaited before the next message is handled */
	constructor(private readonly onMessage: (message: FromServer) => Promise<void> | void) {
		// Reconnect when the tab becomes visible, because another tab may have taken over its connection in the meantime.
		document.addEventListener('visibilitychange', () => {
			if (!document.hidden && this.state !== 'live') void this.open();
		});
	}

	/**
	 * Connects to the server and reads its messages. Reconnects when the connection is lost, unless another tab has taken
	 * it over.
	 */
	async open(): Promise<void> {
		if (this.isReading) return;
		this.isReading = true;
		try {
			const response = await fetch(`./events?tab=${this.tab}`);
			if (!response.ok || !response.body) throw new Error(await response.text());
			this.state = 'live';
			await this.read(response.body.pipeThrough(new TextDecoderStream()).getReader());
		} catch {
			// Ignore the error, because a retry is scheduled below.
		}
		this.isReading = false;
		if (this.state === 'replaced') return;
		this.state = 'lost';
		setTimeout(() => void this.open(), RETRY_MS);
	}

	/**
	 * Queues an action for the server, preserving the order of actions. Input is deliberately dropped while disconnected.
	 */
	send(action: ClientAction): void {
		if (this.state !== 'live') return;
		this.queue.push(action);
		if (!this.isSending) void this.flush();
	}

	/** Sends a single action immediately. The result contains an error message if the action failed. */
	async do(action: ClientAction): Promise<ActionResponse> {
		try {
			const response = await fetch(`./do?tab=${this.tab}`, { method: 'POST', body: JSON.stringify([action]) });
			return (await response.json()) as ActionResponse;
		} catch (error) {
			return { error: String(error) };
		}
	}

	private async flush(): Promise<void> {
		this.isSending = true;
		while (this.queue.length > 0) {
			const actions = this.queue;
			this.queue = [];
			try {
				await fetch(`./do?tab=${this.tab}`, { method: 'POST', body: JSON.stringify(actions) });
			} catch {
				this.queue = [];
			}
		}
		this.isSending = false;
	}

	private async read(reader: ReadableStreamDefaultReader<string>): Promise<void> {
		let rest = '';
		for (;;) {
			const { done, value } = await reader.read();
			if (done) return;
			const lines = (rest + value).split('\n');
			rest = lines.pop()!;
			for (const line of lines) {
				const message = decodeMessage(line) as FromServer;
				if (message.type === 'replaced') this.state = 'replaced';
				else await this.onMessage(message);
			}
		}
	}
}
