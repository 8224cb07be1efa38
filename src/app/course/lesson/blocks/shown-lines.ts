import { HUNK_SEPARATOR, type FileChange, type FileExcerpt } from '../../../../core/lesson/files/change.ts';

export interface ShownLine {
	/** '' if the lines aren't a diff. */
	mark: string;
	indent: number;
	text: string;
}

/** The lines of a file, or of a new one. */
export const linesOfPart = ({ lines }: FileExcerpt): ShownLine[] => movedLeft(lines.map((line) => shown('', line)));

export function linesOfChange({ lines, isNew }: FileChange): ShownLine[] {
	return movedLeft(
		lines.map((line) => (line === HUNK_SEPARATOR ? shown('⋮', '') : shown(isNew ? '' : line.charAt(0), line.slice(1))))
	);
}

function shown(mark: string, line: string): ShownLine {
	const text = line.trimStart();
	return { mark, text, indent: line.slice(0, line.length - text.length).replaceAll('\t', '    ').length };
}

/** The column is narrow, so what all lines are indented by is left out. */
function movedLeft(lines: readonly ShownLine[]): ShownLine[] {
	const least = Math.min(...lines.filter(({ text }) => text !== '').map(({ indent }) => indent));
	return lines.map((line) => ({ ...line, indent: Math.max(0, line.indent - least) }));
}
