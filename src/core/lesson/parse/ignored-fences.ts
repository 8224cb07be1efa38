// Warns about fences that are spelled in a way that makes them sample text. The lesson would silently lack a goal or a rule.
import { normalizeFenceName } from './fence-names.ts';
import { FENCES } from './fences.ts';
import type { Mistakes } from './mistakes.ts';
import type { Part } from './split-markdown.ts';

/** The fences that only show their text. */
const SAMPLES = ['text', 'yaml', 'json'];
/** Matches a line of prose that opens a code block. Such a line has tildes, is indented, or is in a quote or a list. */
const OPENING = /^(?:[\s>*-]|\d+\.)*(?:~{3}|`{3,})([^`]*)$/;
/** The keys that only a goal or an invariant has together. */
const KEYS: Readonly<Record<string, readonly string[]>> = { always: ['broken', 'that'], check: ['goal', 'that'] };

export function warnOfIgnoredFences(parts: readonly Part[], mistakes: Mistakes): void {
	const warn = (line: number, name: string | undefined): void => {
		if (name === undefined) return;
		const advice = `start the line with three backticks, directly followed by \`${name}\``;
		mistakes.warn(line, `this fence is only shown as text. If you meant it as \`${name}\`, ${advice}.`);
	};
	for (const part of parts) {
		if (part.type === 'prose')
			for (const [i, text] of part.text.split('\n').entries()) warn(part.line + i, nameIn(OPENING.exec(text)?.[1]));
		else if (part.type === 'fence' && isSample(part.info))
			warn(part.line, nameIn(part.info) ?? nameByKeys(part.content));
	}
}

const isSample = (info: string): boolean =>
	SAMPLES.includes(normalizeFenceName(info.split(/\s/)[0]!)) && !info.includes('file=');

/** Returns the first word that names a fence with a meaning in lessons. Values of attributes, such as titles, don't count. */
const nameIn = (info = ''): string | undefined =>
	info
		.replace(/=(?:"[^"]*"|\S*)/g, '')
		.split(/[^\w-]+/)
		.map(normalizeFenceName)
		.find((name) => Object.hasOwn(FENCES, name) && !SAMPLES.includes(name) && name !== 'diff');

/** Returns the name of the fence whose keys the text has, unless the text is an example with fences of its own. */
function nameByKeys(content: readonly string[]): string | undefined {
	if (content.some((line) => OPENING.test(line))) return undefined;
	return Object.keys(KEYS).find((name) =>
		KEYS[name]!.every((key) => content.some((line) => line.startsWith(`${key}:`)))
	);
}
