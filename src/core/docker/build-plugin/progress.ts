import type { BuildEvent } from '../../api/wire/build.ts';
import type { Process } from '../../sim/process.ts';
import type { WriteEnd } from '../../sim/stream.ts';
import type { Sys } from '../../sim/sys.ts';

export type ProgressMode = 'auto' | 'plain' | 'tty' | 'quiet';

type Part = Extract<BuildEvent, { kind: 'part' }>;

interface Step {
	name: string;
	startMs: number;
	parts: Part[];
	warnings: string[];
	/** The last lines of the step's output, each prefixed with the elapsed time. */
	output: string[];
	end?: Extract<BuildEvent, { kind: 'end' }> & { ms: number };
}

/** The number of output lines to show for a failed step. */
const FAILURE_LINES = 10;
const LIVE_LINES = 6;
const REDRAW_MS = 100;
const [BLUE, YELLOW, RED, FAINT] = [34, 33, 31, 2];

/** Shows BuildKit's steps. Source: buildkit util/progress/progressui; recorded in test/support/data/build. */
export class BuildProgress {
	private readonly steps: Step[] = [];
	private readonly startMs: number;
	private readonly out: WriteEnd;
	private readonly mode: Exclude<ProgressMode, 'auto'>;
	private readonly size: { columns: number; rows: number };
	private partialLine = '';
	private drawnLines = 0;
	private drawnMs = 0;

	/** @param service the Compose service name, used as a prefix for step names */
	constructor(
		private readonly sys: Sys,
		to: 'stdout' | 'stderr',
		mode: ProgressMode,
		private readonly service?: string
	) {
		const terminal = sys.terminal(to === 'stdout' ? 1 : 2);
		this.out = sys[to];
		this.mode = mode === 'auto' ? (terminal ? 'tty' : 'plain') : mode;
		this.size = terminal ?? { columns: 80, rows: 10 };
		this.startMs = this.now;
	}

	private get now(): number {
		return this.sys.machine.sim.now;
	}

	*show(event: BuildEvent): Process<void> {
		const lines = this.record(event);
		const isDue = event.kind !== 'output' || this.now >= this.drawnMs + REDRAW_MS;
		if (this.mode === 'tty' && isDue) yield* this.draw(false);
		if (this.mode !== 'plain' || lines.length === 0) return;
		const isFirst = event.kind === 'begin' && this.steps.length === 1;
		const opening = isFirst ? '#0 building with "default" instance using docker driver\n' : '';
		const numbered = lines.map((line) => `#${this.steps.length} ${line}\n`).join('');
		yield* this.out.write(`${opening}${event.kind === 'begin' ? '\n' : ''}${numbered}`);
	}

	/** Draws the final progress, then prints the output of any failed step and the warnings. */
	*finish(): Process<void> {
		if (this.mode === 'quiet') return;
		if (this.mode === 'tty') yield* this.draw(true);
		const failed = this.steps.find(({ end }) => end?.error !== undefined);
		const lines = failed ? ['------', ` > ${failed.name}:`, ...failed.output, '------'] : [];
		const warnings = this.steps.flatMap((step) => step.warnings);
		if (warnings.length > 0) {
			const count = `${warnings.length} warning${warnings.length > 1 ? 's' : ''}`;
			const head = ` ${coloured(`${count} found (use docker --debug to expand):`, this.mode === 'tty' ? YELLOW : undefined)}`;
			lines.push('', head, ...warnings.map((text) => ` - ${text}`));
		}
		if (lines.length > 0) yield* this.out.write(`${lines.join('\n')}\n`);
	}

	/** Applies an event to the list of steps, and returns the lines to print for `--progress=plain`. */
	private record(event: BuildEvent): string[] {
		if (event.kind === 'begin') {
			const { service } = this;
			const name = service
				? `[${service}${event.name.startsWith('[') ? ` ${event.name.slice(1)}` : `] ${event.name}`}`
				: event.name;
			this.steps.push({ name, startMs: this.now, parts: [], warnings: [], output: [] });
			return [name];
		}
		const step = this.steps.at(-1)!;
		switch (event.kind) {
			case 'part':
				step.parts.push(event);
				return [[event.name, event.amount, event.ms > 10 && seconds(event.ms), 'done'].filter(Boolean).join(' ')];
			case 'warning':
				step.warnings.push(event.text);
				return [`WARN: ${event.text}`];
			case 'output':
				return this.recordOutput(step, event.text);
			case 'end': {
				const last = this.partialLine === '' ? [] : this.recordOutput(step, '\n');
				step.end = { ...event, ms: this.now - step.startMs };
				if (event.error !== undefined) return [...last, `ERROR: ${event.error}`];
				return [...last, event.isCached ? 'CACHED' : `DONE ${seconds(step.end.ms)}`];
			}
			case 'lines':
				return [];
		}
	}

	private recordOutput(step: Step, text: string): string[] {
		const lines = (this.partialLine + text).split('\n');
		this.partialLine = lines.pop()!;
		const time = (this.now - step.startMs) / 1000;
		const timed = lines.map((line) => `${time.toFixed(time < 10 ? 3 : time < 100 ? 2 : 1)} ${line}`);
		step.output = [...step.output, ...timed].slice(-FAILURE_LINES);
		return timed;
	}

	private *draw(isLast: boolean): Process<void> {
		const { steps, size } = this;
		const done = steps.filter(({ end }) => end).length;
		const state = `[+] Building ${seconds(this.now - this.startMs)} (${done}/${steps.length}) ${isLast ? 'FINISHED' : ''}`;
		const rows = steps.flatMap((step) => this.rowsOf(step));
		// Limit the rows to the terminal height, because lines that scroll off the screen can't be redrawn.
		const lines = [this.aligned(state, 'docker:default'), ...(isLast ? rows : rows.slice(-Math.max(1, size.rows - 2)))];
		const back = this.drawnLines > 0 ? `\x1b[${this.drawnLines}A\r\x1b[J` : '';
		this.drawnLines = lines.length;
		this.drawnMs = this.now;
		yield* this.out.write(`${back}${lines.join('\n')}\n`);
	}

	private rowsOf({ name, startMs, parts, warnings, output, end }: Step): string[] {
		const isFailed = end?.error !== undefined;
		const title = ` => ${isFailed ? 'ERROR ' : end?.isCached ? 'CACHED ' : ''}${name}`;
		const live = end ? [] : output.slice(-LIVE_LINES).map((line) => ` => => # ${line.replace(/^\S+ /, '')}`);
		return [
			coloured(this.aligned(title, seconds(end?.ms ?? this.now - startMs)), end && (isFailed ? RED : BLUE)),
			...parts.map(({ name: part, amount, ms }) =>
				coloured(this.aligned(` => => ${part}${amount ? ` ${amount}` : ''}`, seconds(ms)), BLUE)
			),
			...warnings.map((text) => coloured(this.aligned(` => WARN: ${text}`, seconds(0)), YELLOW)),
			...live.map((line) => coloured(this.aligned(line, ''), FAINT))
		];
	}

	/** Returns a line as wide as the terminal, with `right` aligned to the right edge. */
	private aligned(left: string, right: string): string {
		const width = Math.max(0, this.size.columns - right.length - 3);
		return `${left
			.replace(/\p{Cc}/gu, ' ')
			.slice(0, width)
			.padEnd(width)}  ${right}`;
	}
}

function seconds(ms: number): string {
	return `${(ms / 1000).toFixed(1)}s`;
}

function coloured(text: string, colour: number | undefined): string {
	return colour === undefined ? text : `\x1b[${colour}m${text}\x1b[0m`;
}

/** Formats the Dockerfile lines that caused an error, with some context. Source: buildkit solver/errdefs/source.go. */
export function excerpt(name: string, text: string, first: number, last: number): string {
	const lines = text.split(/\r?\n/);
	let [from, to] = [first, Math.min(last, lines.length)];
	for (let added = 0; added < (first === last ? 4 : 2); added++) {
		if (from > 1) [from, added] = [from - 1, added + 1];
		if (to < lines.length) [to, added] = [to + 1, added + 1];
	}
	const shown = lines.slice(from - 1, to).map((line, i) => {
		const number = from + i;
		return ` ${String(number).padStart(3)} | ${number >= first && number <= last ? '>>>' : '   '} ${line}`;
	});
	const rule = '-'.repeat(20);
	return [`${name}:${first}`, rule, ...shown, rule, ''].join('\n');
}
