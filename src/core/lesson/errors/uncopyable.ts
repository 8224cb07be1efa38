import { changesNothing } from '../script/command-effects.ts';
import type { ErrorEntry } from './entry.ts';

type Content = Pick<ErrorEntry, 'text' | 'cases' | 'example'>;

/** Matches code in a sentence that isn't a command line: a single word, an option, or a key with its value. */
const NO_COMMAND = /^(?:\S+$|-|[\w.]+: )/;

/** Returns an entry's explanations, including those of its cases. */
export function proseOf({ text, cases }: Content): string[] {
	const ofCases = cases.flatMap((one) => [one.text, ...one.checks.map((check) => check.text), one.advice, one.warning]);
	return [...Object.values(text).flat(), ...ofCases.filter((sentence) => sentence !== undefined)];
}

/** Returns the commands of an entry's repair and explanations that aren't known to change nothing. */
export function uncopyableIn(entry: Content): string[] {
	const { example } = entry;
	const repair = example ? [...example.fix.filter((action) => action.type === 'command'), example.retry] : [];
	const mentioned = proseOf(entry)
		.flatMap((text) => text.split('`').filter((_, i) => i % 2 === 1))
		.filter((code) => !NO_COMMAND.test(code));
	return [...new Set([...repair.map(({ text }) => text), ...mentioned])].filter((line) => !changesNothing(line));
}
