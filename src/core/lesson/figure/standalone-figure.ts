import { DEFAULT_ERA } from '../../era/era.ts';
import { clusterShape } from '../parse/cluster-yaml.ts';
import type { LessonError } from '../lesson-error.ts';
import { Mistakes } from '../parse/mistakes.ts';
import type { Figure } from './figure.ts';
import { readFigure } from './read-figure.ts';

/**
 * Parses a figure that isn't part of a lesson. The text may be indented, and may include the surrounding code fence.
 * @param found if given, recoverable errors are added to this list instead of being thrown
 * @throws LessonError with a line number relative to `text`
 */
export function parseFigure(text: string, file: string, found?: LessonError[]): Figure {
	const mistakes = new Mistakes(file, found);
	const lines = text.split(/\r\n?|\n/).map((line) => (/^\s*```+(figure|yaml)?\s*$/.test(line) ? '' : line.trimEnd()));
	const indent = lines.reduce((least, line) => (line ? Math.min(least, line.search(/\S/)) : least), Infinity);
	// Normalize the indentation, because web editors insert tabs and no-break spaces, which YAML rejects.
	const plain = lines.map((line) =>
		line.slice(indent).replace(/^\s+/, (blanks) => blanks.replaceAll('\t', '  ').replace(/\s/g, ' '))
	);
	const cluster = clusterShape({ managers: 1, workers: 2 }, (problem) => mistakes.fail(1, problem));
	return readFigure(plain.join('\n'), 0, { cluster, era: DEFAULT_ERA, seed: 1 }, mistakes);
}
