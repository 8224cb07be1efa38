import { goQuote } from '../../formats/go-quote.ts';
import { sleep, type Process } from '../../sim/process.ts';
import type { Sys } from '../../sim/sys.ts';
import { CliError } from '../errors.ts';
import { Jobs } from './parallel.ts';
import { coloured, ProgressTable, type ProgressUpdate } from './progress-table.ts';

const FRAME_MS = 100;

interface Options {
	/** The value of `--progress`. */
	readonly mode: string;
	readonly isColourless: boolean;
	readonly stream: 'stdout' | 'stderr';
}

/** Reports Compose's progress, either as one line per update or as a live table on a terminal. */
export class Progress {
	readonly mode: 'tty' | 'plain' | 'quiet';
	/** False to hide "Starting" and "Started" on a terminal, as `up` does without `-d`. */
	showsStarts = true;
	private table: ProgressTable | undefined;
	private isPaused = false;
	private readonly startMs: number;

	/** @throws CliError */
	constructor(
		private readonly sys: Sys,
		private readonly options: Options
	) {
		const { mode } = options;
		if (mode === 'auto') this.mode = sys.terminal(2) ? 'tty' : 'plain';
		else if (mode === 'tty' || mode === 'plain' || mode === 'quiet') this.mode = mode;
		else if (mode === 'json') throw new CliError('swarmlab does not simulate --progress json of docker compose');
		else throw new CliError(`unsupported --progress value ${goQuote(mode)}`);
		this.startMs = sys.machine.sim.now;
	}

	/** Runs `work`. On a terminal, its progress appears in a live table with the given title. */
	*withTable(title: string, work: Process<void>): Process<void> {
		if (this.mode !== 'tty') return yield* work;
		const jobs = new Jobs();
		this.table = new ProgressTable(title, this.sys.machine.sim);
		try {
			yield* jobs.add(this.animate());
			yield* work;
		} finally {
			jobs.stop();
			yield* this.draw();
			this.table = undefined;
		}
	}

	/** Hides the progress table while `work` uses the terminal. The table is then redrawn below the new output. */
	*whilePaused<T>(work: Process<T>): Process<T> {
		const wasPaused = this.isPaused;
		this.isPaused = true;
		try {
			yield* this.write(this.table?.erase() ?? '');
			return yield* work;
		} finally {
			this.isPaused = wasPaused;
		}
	}

	*report(step: ProgressUpdate): Process<void> {
		const { id, text, details = '', state } = step;
		if (this.mode === 'plain') yield* this.write(` ${id} ${text} ${details}\n`);
		if (this.mode !== 'tty' || (!this.showsStarts && /^Start(ing|ed)$/.test(text))) return;
		if (id === 'Compose') yield* this.write(`${coloured('error', details)}\n`);
		else if (this.table) this.table.add(step);
		else yield* this.write(`${id} ${coloured(state === 'working' ? 'done' : state, text)} ${details}\n`);
	}

	/** Runs `work`, reporting a status before and after it, such as "Creating" and "Created". */
	*step<T>(id: string, [before, after]: readonly [string, string], work: Process<T>): Process<T> {
		yield* this.report({ id, state: 'working', text: before });
		const result = yield* work;
		yield* this.report({ id, state: 'done', text: after });
		return result;
	}

	/** Prints a warning in the format of logrus, the logging library that Compose uses. */
	*warn(text: string): Process<void> {
		const { sim } = this.sys.machine;
		const seconds = String(Math.floor((sim.now - this.startMs) / 1000)).padStart(4, '0');
		const time = new Date(sim.wallMs).toISOString().replace(/\.\d+Z$/, 'Z');
		const line = this.sys.terminal(2)
			? `\x1b[33mWARN\x1b[0m[${seconds}] ${text.padEnd(44)} \n`
			: `time="${time}" level=warning msg=${goQuote(text)}\n`;
		yield* this.whilePaused(this.sys.stderr.write(line));
	}

	private *animate(): Process<void> {
		for (;;) {
			yield* sleep(FRAME_MS);
			if (!this.isPaused) yield* this.draw();
		}
	}

	private *draw(): Process<void> {
		yield* this.write(this.table?.frame(this.sys.terminal(2) ?? { columns: 80, rows: 24 }) ?? '');
	}

	private *write(text: string): Process<void> {
		const { isColourless, stream } = this.options;
		if (text !== '') yield* this.sys[stream].write(isColourless ? text.replace(/\x1b\[\d+m/g, '') : text);
	}
}
