/** Where the commands of a recording run, on the real machine and on ours. Its name is the project's. */
export const DIRECTORY = '/var/tmp/compose/shop';

/** A case that begins with this is one command on a terminal of 80 columns and 24 rows. */
export const ON_TERMINAL = 'terminal: ';

/** Output without what differs from run to run: times, IDs, and the version that the real program was built without. */
export function masked(output: string): string {
	return output
		.replace(/time="[^"]*"/g, 'time="…"')
		.replace(/\b[0-9a-f]{64}\b/g, '…')
		.replace(/\b[0-9a-f]{12}\b/g, '…')
		.replace(/ +$/gm, '');
}

/** What a terminal shows in the end, with its colours as `<32>`, and with timers at zero. */
export function screenOf(output: string): string {
	const lines: string[] = [];
	for (const line of output.replaceAll('\x1b', '␛').split(/\r*\n/)) {
		const up = Number(/␛\[(\d+)A/.exec(line)?.[1] ?? 0);
		lines.splice(lines.length - up, up, line.replace(/␛\[(\?\d+[hl]|\d*[AGK])|\r/g, ''));
	}
	return lines
		.join('\n')
		.replace(/␛\[([\d;]*)m/g, '<$1>')
		.replace(/\d\.\ds</g, '0.0s<')
		.replace(/\[\d{4}\]/g, '[0000]');
}
