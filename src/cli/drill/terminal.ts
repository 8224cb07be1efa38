import type { Progress } from '../../core/drill/report.ts';
import { progressText, type ReportOptions } from '../../core/drill/output/terminal-report.ts';

type Stream = Pick<NodeJS.WriteStream, 'isTTY' | 'columns' | 'write'>;

const LOG_EVERY_MS = 10_000;
const CLEAR_LINE = '\r\x1b[K';

const isTerminal = ({ isTTY }: Stream): boolean => isTTY === true && process.env['TERM'] !== 'dumb';

/** Returns the width and colour support of a stream. As in Node, FORCE_COLOR overrides NO_COLOR. */
export function outputStyleOf(stream: Stream): ReportOptions {
	const { FORCE_COLOR: force, NO_COLOR: no } = process.env;
	return {
		width: stream.isTTY ? stream.columns || 80 : undefined,
		isColored: force ? !['0', 'false'].includes(force) : !no && isTerminal(stream)
	};
}

/**
 * Shows progress on a single, redrawn line. If the stream isn't a terminal, prints at most one line every ten seconds.
 */
export class ProgressLine {
	private shown = '';
	private shownAt = Date.now();

	constructor(private readonly stream: Stream) {}

	show(progress: Progress): void {
		const { stream } = this;
		const text = progressText(progress);
		if (text === this.shown || (!isTerminal(stream) && Date.now() - this.shownAt < LOG_EVERY_MS)) return;
		stream.write(isTerminal(stream) ? CLEAR_LINE + text.slice(0, (stream.columns || 80) - 1) : `${text}\n`);
		[this.shown, this.shownAt] = [text, Date.now()];
	}

	end(): void {
		if (this.shown !== '' && isTerminal(this.stream)) this.stream.write(CLEAR_LINE);
	}
}
