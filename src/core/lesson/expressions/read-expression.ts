import { compileExpression } from './compile.ts';
import { ExpressionLimitError, STRING_LITERAL } from './limits.ts';
import { expandDefinitions, type Definitions } from './definitions.ts';
import { unknownField } from './fields.ts';

type Fail = (problem: string) => never;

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
		compileExpression(expression, names);
	} catch (error) {
		if (error instanceof ExpressionLimitError) return fail(error.message);
		return fail(`there's a mistake in the expression \`${source}\`: ${(error as Error).message}`);
	}
	const problem = unknownField(expression);
	return problem ? fail(problem) : expression;
}

/**
 * Validates an `# until` expression outside a figure. It can't use files or programs, because they aren't tracked for
 * waits.
 */
export function checkedCondition(source: string, fail: Fail, definitions: Definitions = new Map()): string {
	const expression = checkedExpression(source, fail, definitions);
	const code = expression.replace(new RegExp(STRING_LITERAL.source, 'g'), '');
	const name = /(?<![\w.])(files|test|programs|ran|runs|successes|lastFailed|printed)\b/.exec(code)?.[1];
	return name ? fail(`\`# until\` looks at the cluster, so it can't use \`${name}\`.`) : expression;
}
