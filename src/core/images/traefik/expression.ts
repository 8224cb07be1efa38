import { nest } from '../../sim/limits/limits.ts';
import { TraefikError } from './configuration.ts';

/**
 * A parsed rule or constraint. Both use Go syntax: function calls with string arguments, combined with &&, || and !.
 */
export type Expression =
	{ call: string; args: string[] } | { not: Expression } | { all: Expression[] } | { any: Expression[] };

export type Predicate<T> = (subject: T) => boolean;

const TOKEN = /&&|\|\||`[^`]*`?|"(?:[^"\\]|\\.)*"?|'[^']*'?|[\w.]+|\S/g;

/**
 * Parses a rule or constraint.
 * @throws TraefikError with the same message as Go's parser
 */
export function parseExpression(text: string): Expression {
	const tokens = [...text.matchAll(TOKEN)];
	let at = 0;
	const next = (): string => tokens[at]?.[0] ?? '';
	const takes = (token: string): boolean => next() === token && ++at > 0;
	const fail = (problem: string): never => {
		throw new TraefikError(`1:${(tokens[at]?.index ?? text.length) + 1}: ${problem}`);
	};
	const found = (): string => (next() === '' ? "'EOF'" : /^[\w`"]/.test(next()) ? next() : `'${next()}'`);

	const joined = (operator: string, part: () => Expression): Expression[] => {
		const parts = [part()];
		while (takes(operator)) parts.push(part());
		return parts;
	};
	const either = (): Expression => ({ any: joined('||', () => ({ all: joined('&&', () => nest(operand)) })) });

	function operand(): Expression {
		if (takes('!')) return { not: nest(operand) };
		if (takes('(')) {
			const inner = either();
			return takes(')') ? inner : fail(`expected ')', found ${next() === '' ? 'newline' : found()}`);
		}
		const call = next();
		if (!/^\w/.test(call)) fail(`expected operand, found ${found()}`);
		at++;
		if (!takes('(')) {
			if (next() !== '') fail(`expected 'EOF', found ${found()}`);
			throw new TraefikError(`${call} is not defined`);
		}
		const args: string[] = [];
		while (!takes(')')) {
			args.push(argument());
			if (!takes(',') && next() !== ')') fail(`missing ','${next() === '' ? ' before newline' : ''} in argument list`);
		}
		return { call, args };
	}

	function argument(): string {
		const token = next();
		const isClosed = token.length > 1 && token.endsWith(token[0]!);
		if (token.startsWith("'")) fail('illegal rune literal');
		if (/^\w/.test(token)) throw new TraefikError(`${token} is not defined`);
		if (!/^[`"]/.test(token)) fail(`expected operand, found ${found()}`);
		if (!isClosed) fail(`${token.startsWith('`') ? 'raw ' : ''}string literal not terminated`);
		at++;
		return token.startsWith('`') ? token.slice(1, -1) : token.slice(1, -1).replace(/\\(.)/g, '$1');
	}

	const expression = either();
	return next() === '' ? expression : fail(`expected 'EOF', found ${found()}`);
}

export function compileExpression<T>(
	expression: Expression,
	compileCall: (call: string, args: string[]) => Predicate<T>
): Predicate<T> {
	if ('call' in expression) return compileCall(expression.call, expression.args);
	if ('not' in expression) {
		const test = compileExpression(expression.not, compileCall);
		return (subject) => !test(subject);
	}
	const tests = ('all' in expression ? expression.all : expression.any).map((part) =>
		compileExpression(part, compileCall)
	);
	if (tests.length === 1) return tests[0]!;
	return 'all' in expression
		? (subject) => tests.every((test) => test(subject))
		: (subject) => tests.some((test) => test(subject));
}
