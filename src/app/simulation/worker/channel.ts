import type { FromWorker } from './protocol.ts';

/**
 * The worker sends all messages to the page through one MessagePort. After a keystroke, Chromium delays those messages
 * until the next frame (DeferRendererTasksAfterInput), which makes the echo a frame late. A BroadcastChannel isn't
 * delayed, so short output is sent both ways, and the page uses the copy that arrives first.
 *
 * The BroadcastChannel is optional: Firefox has none if cookies are blocked. It's closed on `pagehide`, because an open
 * channel excludes the page from Chromium's back/forward cache.
 */
export type Numbered = FromWorker & { /** Orders 'output' and 'started' messages. */ n?: number };

/** Page → worker: opens or closes the BroadcastChannel. */
export interface UseShortcut {
	type: 'shortcut';
	isOpen: boolean;
}

/** Output of this length or more can't be a keystroke's echo, so it's only sent through the port. */
const MAX_ECHO_LENGTH = 4096;

function openChannel(name: string): BroadcastChannel | undefined {
	try {
		return new BroadcastChannel(name);
	} catch {
		return undefined;
	}
}

/** Sends messages from the worker, duplicating short output on the BroadcastChannel. */
export class Sender {
	private channel: BroadcastChannel | undefined;
	private sent = 0;

	constructor(
		private readonly port: MessagePort,
		private readonly name: string
	) {
		this.setBroadcast(true);
	}

	setBroadcast(isOpen: boolean): void {
		this.channel?.close();
		this.channel = isOpen ? openChannel(this.name) : undefined;
	}

	post(message: FromWorker): void {
		const isInOrder = message.type === 'output' || message.type === 'started';
		const numbered: Numbered = isInOrder ? { ...message, n: ++this.sent } : message;
		if (message.type === 'output' && message.text.length < MAX_ECHO_LENGTH) this.channel?.postMessage(numbered);
		this.port.postMessage(numbered);
	}
}

/** Receives the worker's messages in the page, in order and without duplicates. */
export class Receiver {
	private channel: BroadcastChannel | undefined;
	private received = 0;

	constructor(
		port: MessagePort,
		private readonly name: string,
		private readonly onMessage: (message: FromWorker) => void
	) {
		port.onmessage = ({ data }: MessageEvent<Numbered>) => {
			if (data.n === undefined || data.n > this.received) this.deliver(data);
		};
		this.setBroadcast(true);
	}

	setBroadcast(isOpen: boolean): void {
		this.channel?.close();
		this.channel = isOpen ? openChannel(this.name) : undefined;
		if (!this.channel) return;
		this.channel.onmessage = ({ data }: MessageEvent<Numbered>) => {
			// Ignore a message that is out of order. It will also arrive through the port.
			if (data.n === this.received + 1) this.deliver(data);
		};
	}

	private deliver({ n, ...message }: Numbered): void {
		if (n !== undefined) this.received = n;
		this.onMessage(message);
	}
}
