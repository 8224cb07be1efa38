import type { Terminal } from '@xterm/xterm';
import { TERMINAL } from './lazy.ts';

/** A typical terminal width, so that tables don't wrap. */
const COLUMNS = 130;
const ROWS = 60;
/** Maximum lines of one command's output in a printed lesson. */
const LINES = 80;

let scratch: Terminal | undefined;
let last: Promise<unknown> = Promise.resolve();

/**
 * Converts raw terminal output to plain text by rendering it off-screen. Colours and surrounding blank lines are
 * removed, and progress bars show their final state.
 */
export function plainText(raw: string): Promise<string> {
	const text = last.then(async () => {
		const { Terminal } = await TERMINAL.request();
		return new Promise<string>((settle) => {
			const terminal = (scratch ??= new Terminal({
				cols: COLUMNS,
				rows: ROWS,
				scrollback: 1000,
				allowProposedApi: true
			}));
			terminal.reset();
			terminal.write(raw, () => settle(linesOf(terminal).join('\n')));
		});
	});
	last = text.catch(() => {});
	return text;
}

function linesOf(terminal: Terminal): string[] {
	const buffer = terminal.buffer.active;
	const lines: string[] = [];
	for (let y = 0; y <= buffer.baseY + buffer.cursorY; y++) {
		const line = buffer.getLine(y);
		if (line?.isWrapped) lines[lines.length - 1] += line.translateToString(true);
		else lines.push(line?.translateToString(true) ?? '');
	}
	while (lines[0] === '') lines.shift();
	while (lines.at(-1) === '') lines.pop();
	return lines.length > LINES ? [...lines.slice(0, LINES), '…'] : lines;
}
