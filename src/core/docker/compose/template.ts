/** Variables in a Compose file: $NAME, ${NAME}, ${NAME:-default}, ${NAME:?error}. Source: docker/cli cli/compose/template. */

export type Lookup = (name: string) => string | undefined;

/** Thrown for invalid `$` syntax, or if a required variable isn't set. */
export class InterpolationError extends Error {
	override name = 'InterpolationError';
}

const VARIABLE = /\$(?:(\$)|([_a-z][_a-z0-9]*(?::?[-?][^}]*)?)|\{([_a-z][_a-z0-9]*(?::?[-?][^}]*)?)\}|())/gi;

/** Expands the variables in one string. @throws InterpolationError */
export function substitute(template: string, lookup: Lookup): string {
	let failure: InterpolationError | undefined;
	const text = template.replace(VARIABLE, (_, escaped?: string, named?: string, braced?: string) => {
		if (escaped !== undefined) return escaped;
		const expression = named ?? braced;
		if (expression === undefined) {
			failure = new InterpolationError(template);
			return '';
		}
		try {
			// As in Docker, a valid variable clears any error from earlier in the string.
			failure = undefined;
			return evaluate(expression, lookup);
		} catch (error) {
			if (!(error instanceof InterpolationError)) throw error;
			failure = error;
			return '';
		}
	});
	if (failure) throw failure;
	return text;
}

/** Evaluates one variable expression. Operators are tried in the order of `OPERATORS`, regardless of their position. */
function evaluate(expression: string, lookup: Lookup): string {
	for (const [operator, isMissing, isRequired] of OPERATORS) {
		const at = expression.indexOf(operator);
		if (at < 0) continue;
		const name = expression.slice(0, at);
		const rest = expression.slice(at + operator.length);
		const value = lookup(name);
		if (!isMissing(value)) return value ?? '';
		if (isRequired) throw new InterpolationError(`required variable ${name} is missing a value: ${rest}`);
		return rest;
	}
	return lookup(expression) ?? '';
}

const isUnset = (value: string | undefined): boolean => value === undefined;
const isEmpty = (value: string | undefined): boolean => value === undefined || value === '';
const OPERATORS = [
	[':-', isEmpty, false],
	['-', isUnset, false],
	[':?', isEmpty, true],
	['?', isUnset, true]
] as const;
