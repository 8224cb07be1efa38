import type { Figure } from '../../../core/lesson/figure/figure.ts';
import { parseFigure } from '../../../core/lesson/figure/standalone-figure.ts';
import { LessonError, nearestWord } from '../../../core/lesson/lesson-error.ts';
import type { FigureFrameTexts } from '../../../languages/en/figure-frame.ts';

interface CustomFigure {
	figure: Figure;
	text: string;
}

/** The errors in a custom figure, formatted for display. */
export interface FigureErrors {
	title: string;
	problems: { text: string; /** The source line that has the error. */ written?: string | undefined }[];
}

/**
 * Parses a custom figure from the frame's URL (see loader/figure.ts). If the URL has a figure name instead of source
 * text, returns an "unknown figure" error.
 * @param known the names of the site's built-in figures
 */
export function parseCustomFigure(
	address: URL,
	known: readonly string[],
	t: FigureFrameTexts
): CustomFigure | FigureErrors {
	const name = address.searchParams.get('figure')?.trim();
	const text = new URLSearchParams(address.hash.slice(1)).get('text') ?? '';
	// Strip leading blank lines, so that line numbers in errors start at the author's first line.
	if (!name && text.trim()) return parseSource(text.replace(/^\s*\n/, ''), t);
	const nearest = name && nearestWord(name, known, Math.max(2, name.length / 3));
	return {
		title: name ? t.missing(name) : t.empty,
		problems: known.length === 0 ? [] : [{ text: nearest ? t.nearest(nearest) : t.known(known) }]
	};
}

function parseSource(text: string, t: FigureFrameTexts): CustomFigure | FigureErrors {
	const found: LessonError[] = [];
	try {
		const figure = parseFigure(text, 'swarm-lab', found);
		if (found.length === 0) return { figure, text };
	} catch (error) {
		if (!(error instanceof LessonError)) throw error;
		found.push(error);
	}
	return formatErrors(found, text, t);
}

export function formatErrors(
	found: readonly { line: number; problem: string }[],
	text: string,
	t: FigureFrameTexts
): FigureErrors {
	const lines = text.split('\n');
	const problems = found
		.map(({ line, problem }) => ({ line: Math.max(1, line), problem }))
		.sort((a, b) => a.line - b.line)
		.map(({ line, problem }) => ({ text: t.line(line, problem), written: lines[line - 1]?.trim() }));
	return { title: t.mistakes(problems.length), problems };
}
