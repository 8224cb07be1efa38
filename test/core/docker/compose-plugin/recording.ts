/** The working directory for recorded commands, both real and simulated. Compose uses its name as the project name. */
export const DIRECTORY = '/var/tmp/compose/shop';

/** Prefix for a case that runs a single command on an 80x24 terminal. */
export const ON_TERMINAL = 'terminal: ';

/** Masks times and IDs, which differ between runs. Also masks Compose's version, which the real binary didn't report. */
export function masked(output: string): string {
	return output
		.replace(/time="[^"]*"/g, 'time="…"')
		.replace(/\b[0-9a-f]{64}\b/g, '…')
		.replace(/\b[0-9a-f]{12}\b/g, '…')
		.replace(/ +$/gm, '');
}

/** Returns the terminal's final screen, with colours written as `<32>` and timers set to zero. */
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
