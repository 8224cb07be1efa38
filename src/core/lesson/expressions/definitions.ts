// Named expressions from a lesson's `define` setting. They're expanded like macros when the lesson is parsed.
import { EXPRESSION_VARIABLES, compileExpression } from './compile.ts';
import { ExpressionLimitError, STRING_LITERAL } from './limits.ts';
import { impossiblePart } from './impossible.ts';
import { LESSON_LIMITS, describeLimit } from '../lesson-limits.ts';
import { isMap } from '../yaml/read-yaml.ts';
import { rethrowBug } from '../../sim/invariant.ts';

export type Definitions = ReadonlyMap<string, { parameters: readonly string[]; expression: string }>;

/** Tokenizes a CEL expression. `.field` is a single token, so that field names are never expanded as definitions. */
const TOKEN = new RegExp(String.raw`${STRING_LITERAL.source}|//.*|\.\s*\w+|\w+|[^]`, 'g');
const HEAD = /^([a-zA-Z]\w*)(?:\(([a-zA-Z]\w*(?:, *[a-zA-Z]\w*)*)\))?$/;
const EXAMPLE = 'such as `isUp: services.web.running > 0` or `isOn(node): services.web.on[node] > 0`';

/** Parses the `define` setting. Each definition can use the definitions above it. */
export function readDefinitions(yaml: unknown, report: (key: string, problem: string) => void): Definitions {
	const definitions = new Map<string, { parameters: string[]; expression: string }>();
	if (yaml !== undefined && !isMap(yaml)) report('define', `\`define\` takes names with expressions, ${EXAMPLE}.`);
	for (const [key, source] of Object.entries(isMap(yaml) ? yaml : {})) {
		const [, name, list] = HEAD.exec(key) ?? [];
		const parameters = list?.split(/, */) ?? [];
		if (!name || typeof source !== 'string') report(key, `\`${key}\` must be a name with an expression, ${EXAMPLE}.`);
		else if (EXPRESSION_VARIABLES.includes(name)) report(key, `\`${name}\` is a field. Choose another name.`);
		else {
			try {
				const expression = expandDefinitions(source, definitions);
				const example = substituteParameters(expression, parameters, () => 'time');
				compileExpression(example);
				const problem = impossiblePart(example, true);
				if (problem) report(key, problem);
				definitions.set(name, { parameters, expression });
			} catch (error) {
				rethrowBug(error);
				report(key, `there's a mistake in \`${key}\`: ${(error as Error).message}`);
				definitions.set(name, { parameters, expression: 'time' });
			}
		}
	}
	return definitions;
}

/**
 * Expands all defined names in an expression.
 * @throws ExpressionLimitError if the result is too long, or an Error if a call has the wrong number of arguments
 */
export function expandDefinitions(expression: string, definitions: Definitions): string {
	if (definitions.size === 0) return expression;
	const tokens = withinLimit(expression).match(TOKEN) ?? [];
	let next = 0;
	/** Expands tokens up to the end of the current argument or, at the top level, the end of the expression. */
	const read = (isArgument: boolean): string => {
		let [text, depth] = ['', 0];
		while (next < tokens.length && !(isArgument && depth === 0 && ',)'.includes(tokens[next]!))) {
			const token = tokens[next++]!;
			depth += Number('([{'.includes(token)) - Number(')]}'.includes(token));
			if (!token.startsWith('//')) text = withinLimit(text + (definitions.has(token) ? use(token) : token));
		}
		return text.trim();
	};
	const use = (name: string): string => {
		const definition = definitions.get(name)!;
		const { parameters } = definition;
		const values: string[] = [];
		if (tokens[next] === '(') while (['(', ','].includes(tokens[next++]!)) values.push(read(true));
		if (values.length !== parameters.length || next > tokens.length)
			throw new Error(
				`write \`${name}${parameters.length > 0 ? `(${parameters.join(', ')})` : ''}\`, as in \`define\`.`
			);
		return parenthesize(substituteParameters(definition.expression, parameters, (i) => values[i]!));
	};
	return read(false);
}

const substituteParameters = (
	expression: string,
	parameters: readonly string[],
	valueOf: (index: number) => string
): string =>
	expression.replace(TOKEN, (token) =>
		parameters.includes(token) ? parenthesize(valueOf(parameters.indexOf(token))) : token
	);

/**
 * Wraps an expression in parentheses. Field paths and string literals aren't wrapped, and must stay that way, because
 * editions include the expanded text.
 */
const parenthesize = (expression: string): string =>
	/^(?:'[^']*'|"[^"]*"|(?:[\w.]|\['[^']*'\])+)$/.test(expression) ? expression : `(${expression})`;

function withinLimit(expression: string): string {
	if (expression.length <= LESSON_LIMITS.expression) return expression;
	throw new ExpressionLimitError(
		`this expression is too long when its names are written out. ${describeLimit('expression', 'characters')}`
	);
}
