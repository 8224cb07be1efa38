/** A progress update for a container, network, volume or image. */
export interface ProgressUpdate {
	/** The label of the resource, such as 'Container shop-web-1'. */
	readonly id: string;
	readonly state: 'working' | 'done' | 'warning' | 'error';
	readonly text: string;
	readonly details?: string;
	/** Set for image layers. `of` identifies the image, and `share` is the fraction transferred, from 0 to 1. */
	readonly part?: { readonly of: string; readonly share: number };
}

const COLOURS = { working: '', done: '\x1b[32m', warning: '\x1b[33m\x1b[1m', error: '\x1b[31m\x1b[1m' };
const MARKS = { done: '✔', warning: '!', error: '✘' };
const SPINNER = '⠋⠙⠹⠸⠼⠴⠦⠧⠇⠏';
const BARS = '⠀⡀⣀⣄⣤⣦⣶⣷⣿';
const ID_WIDTH_MIN = 10;

export function coloured(state: ProgressUpdate['state'], text: string): string {
	return state === 'working' ? text : `${COLOURS[state]}${text}\x1b[0m`;
}

interface Row {
	step: ProgressUpdate;
	readonly startMs: number;
	endMs: number;
}

/** The table that Compose draws on a terminal. Source: docker/compose cmd/display/tty.go. */
export class ProgressTable {
	private readonly rows = new Map<string, Row>();
	/** The number of lines in the last frame drawn. */
	private height = 0;

	constructor(
		private readonly title: string,
		private readonly clock: { readonly now: number }
	) {}

	add(step: ProgressUpdate): void {
		const { now } = this.clock;
		this.rows.set(step.id, { step, startMs: this.rows.get(step.id)?.startMs ?? now, endMs: now });
	}

	/** Returns the escape sequence that erases the last frame. */
	erase(): string {
		const { height } = this;
		this.height = 0;
		return height === 0 ? '' : `\x1b[${height}A\x1b[0G\x1b[J`;
	}

	/** Returns the terminal output that draws the table over the last frame. */
	frame(screen: { readonly columns: number; readonly rows: number }): string {
		const all = [...this.rows.values()];
		if (all.length === 0) return '';
		const main = all.filter(({ step }) => !step.part);
		const available = Math.max(screen.rows - 2, 1);
		const shown = main.length > available ? main.slice(0, available - 1) : main;
		const lines = [
			`[+] ${this.title} ${all.filter(({ step }) => step.state !== 'working').length}/${all.length}`,
			...this.lines(shown, screen.columns),
			...(shown === main ? [] : [` ... ${main.length - shown.length} more`.padEnd(screen.columns)])
		];
		const up = this.height === 0 ? '' : `\x1b[${this.height}A`;
		this.height = lines.length;
		return `\x1b[?25l${up}\x1b[0G${lines.join('\n')}\n\x1b[?25h`;
	}

	/** Formats the rows, truncated to the screen width. Wrapped lines would break the redraw. */
	private lines(rows: readonly Row[], columns: number): string[] {
		const { now } = this.clock;
		const cells = rows.map(({ step, startMs, endMs }) => ({
			step,
			bar: step.state === 'working' ? this.barOf(step.id) : '',
			timer: `${(((step.state === 'working' ? now : endMs) - startMs) / 1000).toFixed(1)}s`,
			spinner: SPINNER[Math.floor((now - startMs) / 100) % SPINNER.length]!
		}));
		const widest = (width: (cell: (typeof cells)[number]) => number): number => Math.max(0, ...cells.map(width));
		const timerWidth = widest(({ timer }) => timer.length);
		const available = columns - timerWidth - 5;
		const textWidth = Math.min(
			widest(({ step }) => step.text.length),
			available >> 1
		);
		const idWidth = Math.min(
			widest(({ step, bar }) => step.id.length + bar.length),
			Math.max(available - textWidth, ID_WIDTH_MIN)
		);
		return cells.map(({ step: { id, state, text, details }, bar, timer, spinner }) => {
			const mark = state === 'working' ? `\x1b[33m${spinner}\x1b[0m` : coloured(state, MARKS[state]);
			const words = cut(details ? `${text} ${details}` : text, available - idWidth).padEnd(available - idWidth);
			const status = coloured(state, words.slice(0, text.length)) + words.slice(text.length);
			return ` ${mark} ${cut(id + bar, idWidth).padEnd(idWidth)} ${status} \x1b[34m${timer.padStart(timerWidth)}\x1b[0m`;
		});
	}

	private barOf(id: string): string {
		const parts = [...this.rows.values()].flatMap(({ step }) => (step.part?.of === id ? [step.part.share] : []));
		return parts.length === 0 ? '' : ` [${parts.map((share) => BARS[Math.floor(share * (BARS.length - 1))]).join('')}]`;
	}
}

function cut(text: string, width: number): string {
	const line = text.replaceAll('\n', ' ');
	return line.length <= width ? line : `${line.slice(0, Math.max(width - 3, 0))}...`;
}
