import { appendChecked } from '../../../sim/limits/limits.ts';
import type { Connection } from '../../../sim/net/connection.ts';
import type { Process } from '../../../sim/process.ts';
import type { Item, Problem } from './transfer.ts';

/**
 * The server's identification string. After it, both ends exchange unencrypted lines of JSON instead of the real SSH
 * protocol.
 */
export const BANNER = 'SSH-2.0-OpenSSH_9.2p1 Debian-2+deb12u6\r\n';

export interface Size {
	columns: number;
	rows: number;
}

export type Message =
	| { type: 'login'; user: string; hasKey: boolean }
	| { type: 'welcome' | 'denied' }
	/** Runs a command, or a login shell if `command` is empty. If `size` is set, the session gets a terminal. */
	| { type: 'run'; command: string; size?: Size }
	/** Turns the connection into a tunnel to the Docker socket. */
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

	/** Reads one line, or returns undefined if the connection has closed. */
	*line(): Process<string | undefined> {
		for (let isWhole = this.buffer.includes('\n'); !isWhole;) {
			const piece = yield* this.connection.read();
			if (piece === undefined) return undefined;
			this.buffer = appendChecked(this.buffer, piece);
			isWhole = piece.includes('\n');
		}
		const line = this.buffer.slice(0, this.buffer.indexOf('\n') + 1);
		this.buffer = this.buffer.slice(line.length);
		return line;
	}

	/** Reads one message, or returns undefined if the connection has closed. */
	*receive(): Process<Message | undefined> {
		const line = yield* this.line();
		return line === undefined ? undefined : (JSON.parse(line) as Message);
	}
}

/**
 * The client's identification string. It starts with a lone surrogate that user input can't contain, so the server can
 * trust that valid messages follow.
 */
export const GREETING = '\udc00SSH-2.0\r\n';
