import { Environment, type ASTNode } from '@marcbachmann/cel-js';
import { VARIABLES } from './fields.ts';
import { registerFunctions, setScope, type ExpressionScope } from './functions.ts';
import { ExpressionLimitError, expressionLimitIn, addLimitGuards, registerGuards, withinLimits } from './limits.ts';
import { compilePattern, patternProblem } from './regex.ts';
import { LESSON_LIMITS, describeLimit } from '../lesson-limits.ts';
import { rethrowBug } from '../../sim/invariant.ts';

/**
 * A compiled CEL expression. Returns undefined if evaluation fails, for example because a key doesn't exist.
 * @throws ExpressionLimitError if evaluation exceeds a limit
 */
export type CompiledExpression = (scope: Readonly<Record<string, unknown>>) => unknown;

export const EXPRESSION_VARIABLES: readonly string[] = Object.keys(VARIABLES);

const environment = new Environment({
	unlistedVariablesAreDyn: false,
	limits: { maxDepth: LESSON_LIMITS.expressionNesting }
});
for (const name of EXPRESSION_VARIABLES) environment.registerVariable(name, 'dyn');
registerFunctions(environment);

/** A separate environment for the functions that enforce limits, so that lesson authors can't call them directly. */
const guardedEnvironment = environment.clone({ limits: { maxDepth: 2 * LESSON_LIMITS.expressionNesting } });
registerGuards(guardedEnvironment);

type Amount = number | bigint;
const ARITHMETIC: Readonly<Record<string, (a: number, b: number) => number>> = {
	'+': (a, b) => a + b,
	'-': (a, b) => a - b,
	'*': (a, b) => a * b,
	'/': (a, b) => a / b,
	'%': (a, b) => a % b
};

/**
 * Extends an environment with a figure's variables and with mixed int/double arithmetic. Plain CEL rejects `replicas +
 * 1`, because fields are doubles and `1` is an int.
 */
function withNames(base: Environment, names: readonly string[]): Environment {
	if (names.length === 0) return base;
	const own = base.clone();
	for (const name of names) own.registerVariable(name, 'dyn');
	for (const [sign, calculate] of Object.entries(ARITHMETIC))
		for (const types of [`double ${sign} int`, `int ${sign} double`])
			own.registerOperator(`${types}: double`, (a: Amount, b: Amount) => calculate(Number(a), Number(b)));
	return own;
}

/**
 * Type-checks and compiles a CEL expression.
 * @param names additional variables that the expression may use
 * @throws ExpressionLimitError if the expression is too large, or an Error with a one-line message if it's invalid
 */
export function compileExpression(expression: string, names: readonly string[] = []): CompiledExpression {
	if (expression.length > LESSON_LIMITS.expression)
		throw new ExpressionLimitError(`this expression is too long. ${describeLimit('expression', 'characters')}`);
	let parsed;
	try {
		const written = withNames(environment, names).parse(expression);
		const types = written.check();
		if (!types.valid) throw types.error ?? new Error('wrong types');
		for (const pattern of patternsIn(written.ast)) compilePattern(pattern);
		parsed = withNames(guardedEnvironment, names).parse(addLimitGuards(expression));
	} catch (error) {
		rethrowBug(error);
		if (firstLine(error).includes('maxDepth'))
			throw new ExpressionLimitError(
				`this expression is nested too deeply. ${describeLimit('expressionNesting', 'levels')}`
			);
		throw expressionLimitIn(error) ?? new Error(firstLine(error), { cause: error });
	}
	return (scope) => {
		setScope(scope as unknown as ExpressionScope);
		try {
			return withinLimits(() => parsed(scope));
		} catch (error) {
			if (error instanceof Error && error.name === 'EvaluationError') return undefined;
			throw error;
		}
	};
}

/** Returns warnings about the regular expressions in a valid CEL expression. */
export const patternProblemsIn = (expression: string): string[] =>
	patternsIn(environment.parse(expression).ast).flatMap((pattern) => patternProblem(pattern) ?? []);

/** Returns the string literals that are passed to `matches` in a syntax tree. */
function patternsIn(node: unknown): string[] {
	if (Array.isArray(node)) return node.flatMap(patternsIn);
	const { op, args } = (node ?? {}) as Partial<ASTNode>;
	if (op === undefined || op === 'value') return [];
	const [name, , [pattern] = []] = op === 'rcall' ? (args as [string, ASTNode, ASTNode[]]) : [];
	const own = name === 'matches' && pattern?.op === 'value' && typeof pattern.args === 'string' ? [pattern.args] : [];
	return [...own, ...patternsIn(args)];
}

function firstLine(error: unknown): string {
	return (error instanceof Error ? error.message : String(error)).split('\n')[0]!;
}
