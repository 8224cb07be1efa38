/**
 * Aligns tab-separated cells into columns, like Go's text/tabwriter. The last cell of each line isn't padded. The
 * defaults match docker/cli.
 */
export function alignColumns(text: string, minWidth = 10, padding = 3): string {
	const trailing = text.endsWith('\n');
	const lines = (trailing ? text.slice(0, -1) : text).split('\n').map((line) => line.split('\t'));
	const out = lines.map(() => '');
	format(0, lines.length, 0);
	return out.join('\n') + (trailing ? '\n' : '');

	/** Pads one column in a range of lines. Each run of consecutive lines that have this column gets its own width. */
	function format(from: number, to: number, column: number): void {
		for (let i = from; i < to; i++) {
			const line = lines[i]!;
			if (column >= line.length - 1) {
				out[i] += line[column] ?? '';
				continue;
			}
			let end = i;
			let width = minWidth;
			while (end < to && column < lines[end]!.length - 1) {
				width = Math.max(width, length(lines[end]![column]!) + padding);
				end++;
			}
			for (let k = i; k < end; k++) {
				const cell = lines[k]![column]!;
				out[k] += cell + ' '.repeat(width - length(cell));
			}
			format(i, end, column + 1);
			i = end - 1;
		}
	}
}

function length(text: string): number {
	return [...text].length;
}
