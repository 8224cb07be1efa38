import type { Fence } from '../parse/fence.ts';
import { unknownWord } from '../lesson-error.ts';
import { LESSON_LIMITS, describeLimit } from '../lesson-limits.ts';
import type { Fail } from '../yaml/yaml-block.ts';
import { HUNK_SEPARATOR, hunksOf, type FileChange } from './change.ts';
import type { FileLocation } from '../../world/file-inputs.ts';

const FILE = /(?:^|\s)file=(?:"([^"]*)"|'([^']*)'|(\S*))/;

/** Returns true if a fence's info string (the text after the backticks) has a `file=` option. */
export const isFileFence = (info: string): boolean => FILE.test(info);

/**
 * Parses a code fence with a `file=` option. A `diff` fence changes the file, a fence with `new` creates it, and any
 * other fence shows an excerpt.
 */
export function readFileFence(info: string, { step, content, line, shell, fail }: Fence): void {
	const [, double, single, bare] = FILE.exec(info)!;
	const place = shell.place(double ?? single ?? bare!, line);
	const [language, ...words] = info.replace(FILE, '').split(/\s+/);
	const allowed = language === 'diff' ? [] : ['new'];
	// Only validate plain words. Ignore other Markdown tools' options, such as `title="…"` or `{2,3}`.
	for (const word of words.filter((one) => /^[a-z]+$/.test(one) && !allowed.includes(one)))
		fail(line, unknownWord(`unknown word \`${word}\` after the backticks`, word, ['file=NAME', ...allowed]));
	if (content.length > LESSON_LIMITS.changeLines)
		fail(line, `this fence is too long. ${describeLimit('changeLines', 'lines')}`);
	const lines = content.map((one) => one.replaceAll('\u00a0', ' '));
	if (language === 'diff') step.blocks.push({ type: 'change', change: readDiff(place, lines, line, fail), line });
	else if (words.includes('new')) {
		if (lines.length === 0) fail(line, 'this new file is empty. Write its text into the fence.');
		step.blocks.push({ type: 'change', change: { ...place, lines: lines.map((one) => `+${one}`), isNew: true }, line });
	} else step.blocks.push({ type: 'file', file: { ...place, lines }, line });
}

/** Whether a line can be part of a diff. */
export const isDiffLine = (line: string): boolean => /^([ +-]|@@|$)/.test(line);

/**
 * Parses a diff. Also accepts the output of `git diff`, ignoring its header and line numbers.
 * @param line the number of the source line just above the diff
 */
export function readDiff(place: FileLocation, content: readonly string[], line: number, fail: Fail): FileChange {
	const firstHunk = content.findIndex((text) => text.startsWith('@@'));
	const hasHead = content[firstHunk - 1]?.startsWith('+++ ') === true;
	const lines: string[] = [];
	for (const [i, text] of content.entries()) {
		if ((hasHead && i < firstHunk) || text.startsWith('\\ ')) continue;
		if (!isDiffLine(text))
			fail(
				line + 1 + i,
				'each line of a change must begin with `+` (new), `-` (removed), a blank (unchanged) or `@@` (another place).'
			);
		if (!text.startsWith('@@')) lines.push(text || ' ');
		else if (lines.length > 0) lines.push(HUNK_SEPARATOR);
	}
	while (lines.at(-1)?.trim() === '') lines.pop();
	if (lines.length > LESSON_LIMITS.changeLines)
		fail(line, `this change is too long. ${describeLimit('changeLines', 'lines')}`);
	const change = { ...place, lines };
	if (hunksOf(change).some((rows) => !rows.some((row) => /^[+-]\s*\S/.test(row))))
		fail(line, 'this change has a part that changes nothing. Begin new lines with `+`, and removed ones with `-`.');
	return change;
}
