import type { ApiStream } from '../../api/wire/http.ts';
import { appendChecked } from '../../sim/limits/limits.ts';
import type { Process } from '../../sim/process.ts';
import type { Session } from './session.ts';

const COLOURS = ['36', '33', '32', '35', '34', '36;1', '33;1', '32;1', '35;1', '34;1'];

/**
 * Prints the output of several containers, prefixing each line with the container's name. Source: docker/compose
 * cmd/formatter/logs.go.
 */
export class LogPrinter {
	/** Set after Ctrl-C to suppress further container output. */
	isMuted = false;
	private readonly colours = new Map<string, string>();
	/** The length of the longest container name printed so far. */
	private width = 0;

	/** @param isAttached true for `compose up`, which keeps stderr separate and generates its own timestamps */
	constructor(
		private readonly session: Session,
		private readonly isAttached: boolean
	) {}

	/** Prints a stream to its end, and closes it. */
	*copy(name: string, stream: ApiStream): Process<void> {
		const open = { stdout: '', stderr: '' };
		try {
			for (let chunk; (chunk = yield* stream.read());) {
				const kind = this.isAttached && chunk.kind === 'stderr' ? 'stderr' : 'stdout';
				const lines = chunk.text.split('\n');
				lines[0] = appendChecked(open[kind], lines[0]!);
				open[kind] = lines.pop()!;
				yield* this.print(name, kind, lines);
			}
			for (const kind of ['stdout', 'stderr'] as const)
				if (open[kind] !== '') yield* this.print(name, kind, [open[kind]]);
		} finally {
			stream.close();
		}
	}

	/** Prints a status line for a container, such as 'web-1 exited with code 0'. */
	*printStatus(name: string, status: string): Process<void> {
		if (!this.isMuted) yield* this.session.context.print(this.inColourOf(name, `\r\x1b[K${name} ${status}\n`));
	}

	private *print(name: string, kind: 'stdout' | 'stderr', lines: readonly string[]): Process<void> {
		if (this.isMuted || lines.length === 0) return;
		const { context, flags } = this.session;
		this.width = Math.max(this.width, name.length);
		const prefix = flags.bool('no-log-prefix') ? '' : this.inColourOf(name, `${name.padEnd(this.width)}  | `);
		const isTimed = this.isAttached && flags.bool('timestamps');
		const time = isTimed ? new Date(context.nowMs).toISOString().replace('Z', '000000Z ') : '';
		yield* context.sys[kind].write(lines.map((line) => `${prefix}${time}${line}\n`).join(''));
	}

	private inColourOf(name: string, text: string): string {
		if (!this.session.hasColours || this.session.flags.bool('no-color')) return text;
		if (!this.colours.has(name)) this.colours.set(name, COLOURS[this.colours.size % COLOURS.length]!);
		return `\x1b[${this.colours.get(name)}m${text}\x1b[0m`;
	}
}
