// Recognizes a lesson's own commands among the learner's. Goals and turns must accept other spellings too, so they use
// patterns instead (../expressions/program-pattern.ts).
import type { Action } from '../lesson-types.ts';
import { PLACEHOLDER } from './placeholders.ts';

/**
 * Returns true if an executed line matches a lesson's command. Placeholders match any value, and extra whitespace is
 * ignored.
 */
export function isSameCommand(line: string, text: string): boolean {
	const plain = (command: string): string => command.replace(/\\\n/g, ' ').replace(/\s+/g, ' ').trim();
	// Mark placeholders with a newline, which can't occur after normalization.
	const shown = plain(text).replace(PLACEHOLDER, '\n').split(' ');
	const words = plain(line).split(' ');
	return words.length === shown.length && shown.every((word, i) => hasPieces(words[i]!, word.split('\n')));
}

/** Returns true if an executed line is one of the actions' commands, on any machine. */
export const hasCommand = (actions: readonly Action[], line: string): boolean =>
	actions.some((action) => action.type === 'command' && isSameCommand(line, action.text));

/** Returns true if the word matches the pieces in order, with at least one character between consecutive pieces. */
function hasPieces(word: string, [first = '', ...rest]: readonly string[]): boolean {
	const last = rest.pop();
	if (last === undefined) return word === first;
	let end = first.length;
	for (const piece of rest) {
		const at = word.indexOf(piece, end + 1);
		if (at < 0) return false;
		end = at + piece.length;
	}
	return word.startsWith(first) && word.endsWith(last) && word.length - last.length > end;
}
