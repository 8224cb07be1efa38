import type { Figure } from '../../../core/lesson/figure/figure.ts';
import { parseFigure } from '../../../core/lesson/figure/standalone-figure.ts';
import { LessonError, nearestWord } from '../../../core/lesson/lesson-error.ts';
import type { FigureFrameTexts } from '../../../languages/en/figure-frame.ts';

interface Own {
	figure: Figure;
	text: string;
}

/** What's wrong with a figure. */
export interface Refusal {
	title: string;
	problems: { text: string; /** The line that it's about. */ written?: string | undefined }[];
}

/**
 * Reads a blogger's figure from the address of its frame (loader/figure.ts). If that has a name instead, the site doesn't know it.
 * @param known the names of the site's figures
 */
export function readOwn(address: URL, known: readonly string[], t: FigureFrameTexts): Own | Refusal {
	const name = address.searchParams.get('figure')?.trim();
	const text = new URLSearchParams(address.hash.slice(1)).get('text') ?? '';
	// Authors count from the first line that they've written.
	if (!name && text.trim()) return parsed(text.replace(/^\s*\n/, ''), t);
	const nearest = name && nearestWord(name, known, Math.max(2, name.length / 3));
	return {
		title: name ? t.missing(name) : t.empty,
		problems: known.length === 0 ? [] : [{ text: nearest ? t.nearest(nearest) : t.known(known) }]
	};
}

function parsed(text: string, t: FigureFrameTexts): Own | Refusal {
	const found: LessonError[] = [];
	try {
		const figure = parseFigure(text, 'swarm-lab', found);
		if (found.length === 0) return { figure, text };
	} catch (error) {
		if (!(error instanceof LessonError)) throw error;
		found.push(error);
	}
	return refusalOf(found, text, t);
}

export function refusalOf(
	found: readonly { line: number; problem: string }[],
	text: string,
	t: FigureFrameTexts
): Refusal {
	const lines = text.split('\n');
	const problems = found
		.map(({ line, problem }) => ({ line: Math.max(1, line), problem }))
		.sort((a, b) => a.line - b.line)
		.map(({ line, problem }) => ({ text: t.line(line, problem), written: lines[line - 1]?.trim() }));
	return { title: t.mistakes(problems.length), problems };
}
