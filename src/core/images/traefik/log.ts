import { FileError } from '../../sim/fs/files.ts';
import { absolutePath } from '../../sim/fs/paths.ts';
import { goQuote } from '../../formats/go-quote.ts';
import type { Process } from '../../sim/process.ts';
import type { ContainerSys } from '../../engine/runtime/program.ts';
import type { StaticConfiguration } from './configuration.ts';
import type { Version } from './version.ts';

const LEVELS = ['trace', 'debug', 'info', 'warn', 'error', 'fatal', 'panic'];
const SHORT = { debug: 'DBG', info: 'INF', warn: 'WRN', error: 'ERR' } as const;

export type Fields = Readonly<Record<string, string | readonly string[]>>;

/**
 * Traefik's application log. `add` only buffers a line, so synchronous code can call it. `flush` writes the buffered
 * lines.
 */
export class Log {
	private lines: string[] = [];

	constructor(
		private readonly sys: ContainerSys,
		private readonly version: Version,
		private readonly settings: NonNullable<StaticConfiguration['log']> = {}
	) {}

	add(level: keyof typeof SHORT, message: string, fields: Fields = {}): void {
		if (LEVELS.indexOf(level) < LEVELS.indexOf((this.settings.level ?? 'error').toLowerCase())) return;
		const time = `${new Date(this.sys.machine.sim.wallMs).toISOString().slice(0, 19)}Z`;
		if (this.settings.format === 'json') {
			this.lines.push(
				JSON.stringify({
					level,
					...fields,
					time,
					...(message !== '' && { [this.version.isV2 ? 'msg' : 'message']: message })
				})
			);
			return;
		}
		const { error, ...others } = fields;
		const pairs = Object.keys(others)
			.sort()
			.map((name) => `${name}=${formatField(others[name]!)}`);
		if (this.version.isV2) {
			const text = [message, error ?? ''].filter((part) => part !== '').join(': ');
			this.lines.push(
				[`time="${time}"`, `level=${level === 'warn' ? 'warning' : level}`, `msg=${goQuote(text)}`, ...pairs].join(' ')
			);
			return;
		}
		this.lines.push(
			[time, SHORT[level], message, error === undefined ? '' : `error=${formatField(error)}`, ...pairs]
				.filter((part) => part !== '')
				.join(' ')
		);
	}

	*flush(): Process<void> {
		for (const line of this.lines.splice(0)) yield* writeLine(this.sys, this.settings.filePath, line);
	}

	*write(...entry: Parameters<Log['add']>): Process<void> {
		this.add(...entry);
		yield* this.flush();
	}
}

function formatField(value: string | readonly string[]): string {
	if (typeof value !== 'string') return JSON.stringify(value);
	return /[^!-~]|["\\]/.test(value) ? goQuote(value) : value;
}

/** Appends a line to a log file, or writes it to stdout if no file is configured. */
export function* writeLine(sys: ContainerSys, file: string | undefined, line: string): Process<void> {
	if (!file || file === '/dev/stdout') return yield* sys.stdout.write(`${line}\n`);
	if (file === '/dev/stderr') return yield* sys.stderr.write(`${line}\n`);
	const { files } = sys.machine;
	const path = absolutePath(sys.cwd, file);
	try {
		files.mkdir(absolutePath(path, '..'), { parents: true });
		files.requireSpace(path, line);
		files.append(path, `${line}\n`);
	} catch (error) {
		if (!(error instanceof FileError)) throw error;
	}
}
