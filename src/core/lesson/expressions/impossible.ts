import { unknownWord } from '../lesson-error.ts';
import { parseExpression, topicOf } from './parse-expression.ts';

/**
 * Finds a field that the snapshot doesn't have, or a value that a field never has. Either would make a condition false
 * for ever, without any error.
 * @param mayBeFigure true to allow `visitors.sent`, which only figures have
 * @returns the message for the author, or undefined
 */
export function impossiblePart(expression: string, mayBeFigure = false): string | undefined {
	const first = parseExpression(expression).impossible.find(
		({ path, word }) => !(mayBeFigure && path.join() === 'visitors' && word === 'sent')
	);
	if (!first) return undefined;
	const { kind, path, word, allowed } = first;
	const topic = topicOf(path) || 'before';
	if (kind === 'field') return unknownWord(`\`${topic}\` has no field \`${word}\``, word, allowed);
	const quoted = (value: string): string => `'${value}'`;
	return unknownWord(`\`${topic}\` is never \`${quoted(word)}\``, quoted(word), allowed.map(quoted));
}
