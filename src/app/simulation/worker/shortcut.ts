import type { FromWorker } from './protocol.ts';

/**
 * Everything goes from the worker to the page through one MessagePort. After a key, Chromium holds its messages back until the
 * next frame has been drawn (its feature DeferRendererTasksAfterInput), so an echo would always come a frame late. A
 * BroadcastChannel isn't held back. That's why short output takes this way as well, and the page uses whichever copy comes first.
 *
 * The shortcut may be missing: Firefox has none if cookies are blocked. It's closed while the page is left, because Chromium
 * doesn't keep pages with an open channel for the Back button.
 */
export type Numbered = FromWorker & { /** Counts the outputs, and the worlds that they are of. */ n?: number };

/** Page → worker: whether to use the shortcut. */
export interface UseShortcut {
	type: 'shortcut';
	isOpen: boolean;
}

/** Longer output isn't the echo of a key, and needn't be copied twice. */
const SHORT = 4096;

function openChannel(name: string): BroadcastChannel | undefined {
	try {
		return new BroadcastChannel(name);
	} catch {
		return undefined;
	}
}

/** The worker's end. */
export class Sender {
	private channel: BroadcastChannel | undefined;
	private sent = 0;

	constructor(
		private readonly port: MessagePort,
		private readonly name: string
	) {
		this.use(true);
	}

	use(isOpen: boolean): void {
		this.channel?.close();
		this.channel = isOpen ? openChannel(this.name) : undefined;
	}

	post(message: FromWorker): void {
		const isInOrder = message.type === 'output' || message.type === 'started';
		const numbered: Numbered = isInOrder ? { ...message, n: ++this.sent } : message;
		if (message.type === 'output' && message.text.length < SHORT) this.channel?.postMessage(numbered);
		this.port.postMessage(numbered);
	}
}

/** The page's end. */
export class Receiver {
	private channel: BroadcastChannel | undefined;
	private received = 0;

	constructor(
		port: MessagePort,
		private readonly name: string,
		private readonly hear: (message: FromWorker) => void
	) {
		port.onmessage = ({ data }: MessageEvent<Numbered>) => {
			if (data.n === undefined || data.n > this.received) this.take(data);
		};
		this.use(true);
	}

	use(isOpen: boolean): void {
		this.channel?.close();
		this.channel = isOpen ? openChannel(this.name) : undefined;
		if (!this.channel) return;
		this.channel.onmessage = ({ data }: MessageEvent<Numbered>) => {
			// If one before it is still on its way through the port, this one comes there, too.
			if (data.n === this.received + 1) this.take(data);
		};
	}

	private take({ n, ...message }: Numbered): void {
		if (n !== undefined) this.received = n;
		this.hear(message);
	}
}
