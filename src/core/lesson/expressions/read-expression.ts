import { nearestWord } from '../lesson-error.ts';
import { compileExpression, EXPRESSION_VARIABLES } from './compile.ts';
import { ExpressionLimitError, STRING_LITERAL } from './limits.ts';
import { expandDefinitions, type Definitions } from './definitions.ts';
import { impossiblePart } from './impossible.ts';
import { parseExpression } from './parse-expression.ts';
import { callsFunction } from './reads.ts';
import { rethrowBug } from '../../sim/invariant.ts';
import { memoized } from '../../sim/memo.ts';

type Fail = (problem: string) => never;

/** Operators from other languages, each with what CEL has instead. */
const FOREIGN_OPERATORS: readonly (readonly [RegExp, string])[] = [
	[/(?<![\w.])and\b/, 'Write `&&` instead of `and`.'],
	[/(?<![\w.])or\b/, 'Write `||` instead of `or`.'],
	[/(?<![\w.])not\b/, 'Write `!` instead of `not`.'],
	[/(?<![=!<>])=(?!=)/, 'Write `==` to compare.']
];

const withoutStrings = (source: string): string => source.replace(new RegExp(STRING_LITERAL.source, 'g'), '');

/** Adds advice to the parser's message if the expression has a misspelt name or another language's operator. */
function withAdvice(message: string, source: string, names: readonly string[]): string {
	const unknown = /^Unknown variable: (\w+)/.exec(message)?.[1];
	const near = unknown && nearestWord(unknown, [...EXPRESSION_VARIABLES, ...names], unknown.length / 3);
	const code = withoutStrings(source);
	const advice = FOREIGN_OPERATORS.flatMap(([pattern, cure]) => (pattern.test(code) ? cure : []));
	if (near) advice.push(`Did you mean \`${near}\`?`);
	return advice.length > 0 ? `${message}. ${advice.join(' ')}` : message;
}

/** Cached, because each translation of a lesson repeats its expressions. */
const compileOnce = memoized((expression: string) => compileExpression(expression));

/**
 * Validates a lesson's CEL expression, and returns it with all definitions expanded.
 * @param names additional variables that the expression may use
 */
export function checkedExpression(
	source: string,
	fail: Fail,
	definitions: Definitions,
	names: readonly string[] = []
): string {
	let expression;
	try {
		expression = expandDefinitions(source, definitions);
		if (names.length === 0) compileOnce(expression);
		else compileExpression(expression, names);
	} catch (error) {
		rethrowBug(error);
		if (error instanceof ExpressionLimitError) return fail(error.message);
		return fail(
			`there's a mistake in the expression \`${source}\`: ${withAdvice((error as Error).message, source, names)}`
		);
	}
	const problem = impossiblePart(expression, names.length > 0);
	return problem ? fail(problem) : expression;
}

/**
 * Validates an `# until` expression outside a figure. It can't use files or programs, because they aren't tracked for
 * waits.
 */
export function checkedCondition(source: string, fail: Fail, definitions: Definitions = new Map()): string {
	const expression = checkedExpression(source, fail, definitions);
	const parsed = parseExpression(expression);
	const name =
		['ran', 'runs', 'successes', 'lastFailed', 'printed'].find((one) => callsFunction(parsed, one)) ??
		['files', 'test', 'programs'].find((one) => parsed.reads?.fields?.some(([variable]) => variable === one));
	return name ? fail(`\`# until\` looks at the cluster, so it can't use \`${name}\`.`) : expression;
}
