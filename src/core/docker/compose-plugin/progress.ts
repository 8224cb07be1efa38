import { goQuote } from '../../formats/go-quote.ts';
import { sleep, type Process } from '../../sim/process.ts';
import type { Sys } from '../../sim/sys.ts';
import { CliError } from '../errors.ts';
import { Jobs } from './parallel.ts';
import { coloured, ProgressTable, type Step } from './progress-table.ts';

const FRAME_MS = 100;

interface Options {
	/** As --progress has it. */
	readonly mode: string;
	readonly isColourless: boolean;
	readonly stream: 'stdout' | 'stderr';
}

/** What Compose says about its work: a line per step, or on a terminal a table that it draws again and again. */
export class Progress {
	readonly mode: 'tty' | 'plain' | 'quiet';
	/** On a terminal, `up` without -d doesn't say that containers start. */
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

	/** Collects the steps of `work` in a table with this title. */
	*during(title: string, work: Process<void>): Process<void> {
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

	/** Lets `work` have the terminal. The table goes on below what it prints. */
	*aside<T>(work: Process<T>): Process<T> {
		const wasPaused = this.isPaused;
		this.isPaused = true;
		try {
			yield* this.write(this.table?.erase() ?? '');
			return yield* work;
		} finally {
			this.isPaused = wasPaused;
		}
	}

	*tell(step: Step): Process<void> {
		const { id, text, details = '', state } = step;
		if (this.mode === 'plain') yield* this.write(` ${id} ${text} ${details}\n`);
		if (this.mode !== 'tty' || (!this.showsStarts && /^Start(ing|ed)$/.test(text))) return;
		if (id === 'Compose') yield* this.write(`${coloured('error', details)}\n`);
		else if (this.table) this.table.add(step);
		else yield* this.write(`${id} ${coloured(state === 'working' ? 'done' : state, text)} ${details}\n`);
	}

	/** Says that something begins, does it, and says that it's done. */
	*step<T>(id: string, [before, after]: readonly [string, string], work: Process<T>): Process<T> {
		yield* this.tell({ id, state: 'working', text: before });
		const result = yield* work;
		yield* this.tell({ id, state: 'done', text: after });
		return result;
	}

	/** A line of Compose's log. Source: logrus. */
	*warn(text: string): Process<void> {
		const { sim } = this.sys.machine;
		const seconds = String(Math.floor((sim.now - this.startMs) / 1000)).padStart(4, '0');
		const time = new Date(sim.wallMs).toISOString().replace(/\.\d+Z$/, 'Z');
		const line = this.sys.terminal(2)
			? `\x1b[33mWARN\x1b[0m[${seconds}] ${text.padEnd(44)} \n`
			: `time="${time}" level=warning msg=${goQuote(text)}\n`;
		yield* this.aside(this.sys.stderr.write(line));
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
