import { grown } from '../../../../sim/limits.ts';
import type { Connection } from '../../../../sim/net.ts';
import type { Process } from '../../../../sim/process.ts';
import type { Item, Problem } from './transfer.ts';

/** What both ends of an SSH connection say, as lines of JSON. Nothing is encrypted: nobody listens in on simulated wires. */
export const BANNER = 'SSH-2.0-OpenSSH_9.2p1 Debian-2+deb12u6\r\n';

export interface Size {
	columns: number;
	rows: number;
}

export type Message =
	| { type: 'login'; user: string; hasKey: boolean }
	| { type: 'welcome' | 'denied' }
	/** An empty command is a login shell. With a size, it gets a terminal. */
	| { type: 'run'; command: string; size?: Size }
	/** From here on, the connection leads to Docker's socket. */
	| { type: 'docker' }
	| { type: 'get'; path: string; isRecursive: boolean }
	| { type: 'put'; path: string; items: Item[]; keepsTimes: boolean }
	| { type: 'files'; items: Item[]; problems: Problem[] }
	| { type: 'stdin' | 'stdout' | 'stderr'; text: string }
	| { type: 'resize'; size: Size }
	| { type: 'eof' | 'alive' }
	| { type: 'exit'; code: number };

export class Channel {
	private buffer = '';

	constructor(readonly connection: Connection) {}

	send(message: Message): Process<void> {
		return this.connection.write(`${JSON.stringify(message)}\n`);
	}

	/** undefined at the end. */
	*line(): Process<string | undefined> {
		for (let isWhole = this.buffer.includes('\n'); !isWhole;) {
			const piece = yield* this.connection.read();
			if (piece === undefined) return undefined;
			this.buffer = grown(this.buffer, piece);
			isWhole = piece.includes('\n');
		}
		const line = this.buffer.slice(0, this.buffer.indexOf('\n') + 1);
		this.buffer = this.buffer.slice(line.length);
		return line;
	}

	/** undefined at the end. */
	*receive(): Process<Message | undefined> {
		const line = yield* this.line();
		return line === undefined ? undefined : (JSON.parse(line) as Message);
	}
}

/**
 * What a client says first. People can't type it, because no text of theirs has half of a surrogate pair outside
 * U+DC80…U+DCFF (sim/stream.ts). So whatever follows it is one of our messages.
 */
export const GREETING = '\udc00SSH-2.0\r\n';
