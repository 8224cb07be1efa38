import { fromText, type Act, type Done, type FromServer } from '../../../common/connect-protocol.ts';

/** How long to wait before trying again. */
const RETRY_MS = 2000;

/** The page's connection to `swarmlab connect`. */
export class Link {
	/** undefined until the first answer. */
	state = $state<'live' | 'lost' | 'replaced' | undefined>();
	private readonly tab = [...crypto.getRandomValues(new Uint32Array(2))].map((n) => n.toString(36)).join('');
	private waiting: Act[] = [];
	private isSending = false;
	private isReading = false;

	/** @param hear told about each message, and waited for before the next one */
	constructor(private readonly hear: (message: FromServer) => Promise<void> | void) {
		// Another tab may have taken this one's place while nobody looked at it.
		document.addEventListener('visibilitychange', () => {
			if (!document.hidden && this.state !== 'live') void this.open();
		});
	}

	/** Reads until the connection ends, and then tries again. */
	async open(): Promise<void> {
		if (this.isReading) return;
		this.isReading = true;
		try {
			const response = await fetch(`./events?tab=${this.tab}`);
			if (!response.ok || !response.body) throw new Error(await response.text());
			this.state = 'live';
			await this.read(response.body.pipeThrough(new TextDecoderStream()).getReader());
		} catch {
			// It's tried again below.
		}
		this.isReading = false;
		if (this.state === 'replaced') return;
		this.state = 'lost';
		setTimeout(() => void this.open(), RETRY_MS);
	}

	/** Sends something after everything before it. What's typed without a connection is lost, as it should be. */
	send(act: Act): void {
		if (this.state !== 'live') return;
		this.waiting.push(act);
		if (!this.isSending) void this.sendWaiting();
	}

	/** Does one thing, and says why it wasn't possible. */
	async do(act: Act): Promise<Done> {
		try {
			const response = await fetch(`./do?tab=${this.tab}`, { method: 'POST', body: JSON.stringify([act]) });
			return (await response.json()) as Done;
		} catch (error) {
			return { error: String(error) };
		}
	}

	private async sendWaiting(): Promise<void> {
		this.isSending = true;
		while (this.waiting.length > 0) {
			const acts = this.waiting;
			this.waiting = [];
			try {
				await fetch(`./do?tab=${this.tab}`, { method: 'POST', body: JSON.stringify(acts) });
			} catch {
				this.waiting = [];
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
				const message = fromText(line) as FromServer;
				if (message.type === 'replaced') this.state = 'replaced';
				else await this.hear(message);
			}
		}
	}
}
