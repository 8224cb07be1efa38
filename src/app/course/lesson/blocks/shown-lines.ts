import { HUNK_SEPARATOR, type FileChange, type FileExcerpt } from '../../../../core/lesson/files/change.ts';

export interface ShownLine {
	/** The diff marker, such as `+` or `-`. Empty if the lines aren't a diff. */
	mark: string;
	indent: number;
	text: string;
}

/** Prepares the lines of a file excerpt for display. */
export const linesOfPart = ({ lines }: FileExcerpt): ShownLine[] => dedent(lines.map((line) => shown('', line)));

export function linesOfChange({ lines, isNew }: FileChange): ShownLine[] {
	return dedent(
		lines.map((line) => (line === HUNK_SEPARATOR ? shown('⋮', '') : shown(isNew ? '' : line.charAt(0), line.slice(1))))
	);
}

function shown(mark: string, line: string): ShownLine {
	const text = line.trimStart();
	return { mark, text, indent: line.slice(0, line.length - text.length).replaceAll('\t', '    ').length };
}

/** Removes the indentation common to all lines, to save space in the narrow lesson column. */
function dedent(lines: readonly ShownLine[]): ShownLine[] {
	const min = Math.min(...lines.filter(({ text }) => text !== '').map(({ indent }) => indent));
	return lines.map((line) => ({ ...line, indent: Math.max(0, line.indent - min) }));
}
