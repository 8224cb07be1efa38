// Limits the work of CEL expressions. cel-js has no step limit, and its `matches` uses RegExp, which can hang. Neither
// is configurable, so we rewrite each expression to call our own functions.
import { EvaluationError, type Environment } from '@marcbachmann/cel-js';
import { asLimitError } from '../../sim/limits/limits.ts';
import { compilePattern } from './regex.ts';
import { LESSON_LIMITS, describeLimit } from '../lesson-limits.ts';

/** Thrown when an expression exceeds a limit. The message is meant for the lesson's author. */
export class ExpressionLimitError extends Error {
	override name = 'ExpressionLimitError';
}

/** Converts any limit error to an `ExpressionLimitError`. Returns undefined for other errors. */
export function expressionLimitIn(error: unknown): ExpressionLimitError | undefined {
	if (error instanceof ExpressionLimitError) return error;
	const limit = asLimitError(error);
	return limit && new ExpressionLimitError(`${limit.message.replace(/^swarmlab: /, '')}.`);
}

/** Matches a CEL string literal. */
export const STRING_LITERAL = /[rR]?[bB]?(?:"""[^]*?"""|'''[^]*?'''|"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*')/;
const TOKEN = new RegExp(`${STRING_LITERAL.source}|//.*|\\.\\s*(\\w+)\\s*\\(|[()[\\]{},]`, 'g');
const LOOPS = ['all', 'exists', 'exists_one', 'map', 'filter'];

/** Rewrites a valid CEL expression so that its loops, bindings and `matches` calls count against the limits. */
export function addLimitGuards(expression: string): string {
	const open: { isBind: boolean; commas: number }[] = [];
	return expression.replace(TOKEN, (token, method: string | undefined) => {
		if (method !== undefined || '([{'.includes(token)) open.push({ isBind: method === 'bind', commas: 0 });
		else if (')]}'.includes(token)) open.pop();
		const call = open.at(-1);
		if (token === ',' && call?.isBind) return ++call.commas === 1 ? ', counted(' : '),';
		if (method === 'matches') return '.matchesInTime(';
		return method !== undefined && LOOPS.includes(method) ? `.counted()${token}` : token;
	});
}

let steps = 0;
/**
 * The limit error of the current evaluation. It's saved and rethrown at the end, because CEL can swallow errors in `||`
 * and `exists`.
 */
let limitError: ExpressionLimitError | undefined;

/** Registers the functions that the rewritten expressions call to enforce limits. */
export function registerGuards(environment: Environment): void {
	environment.registerFunction('list.counted(): dyn', counted);
	environment.registerFunction('map.counted(): dyn', counted);
	environment.registerFunction('counted(dyn): dyn', counted);
	environment.registerFunction('string.matchesInTime(string): bool', matches);
}

/**
 * Runs `evaluate` with a fresh step budget.
 * @throws ExpressionLimitError if the budget is exceeded
 */
export function withinLimits(evaluate: () => unknown): unknown {
	steps = 0;
	limitError = undefined;
	try {
		const value = evaluate();
		spendSteps(0);
		return value;
	} catch (error) {
		throw expressionLimitIn(limitError ?? error) ?? error;
	}
}

export function spendSteps(more: number): void {
	steps += more;
	if (steps > LESSON_LIMITS.expressionSteps)
		limitError ??= new ExpressionLimitError(
			`this expression takes too long. ${describeLimit('expressionSteps', 'steps')}`
		);
	if (limitError) throw limitError;
}

function counted(value: unknown): unknown {
	const items: unknown[] = Array.isArray(value) ? value : [];
	spendSteps(sizeOf(value));
	// Count nested strings and lists too, because each loop could double their length.
	for (const item of items) if (typeof item === 'string' || Array.isArray(item)) spendSteps(item.length);
	return value;
}

function sizeOf(value: unknown): number {
	if (typeof value === 'string' || Array.isArray(value)) return value.length;
	if (value instanceof Map) return value.size;
	return typeof value === 'object' && value !== null ? Object.keys(value).length : 0;
}

function matches(text: string, pattern: string): boolean {
	spendSteps(1);
	try {
		const regex = compilePattern(pattern);
		if (regex) return regex.test(text);
	} catch (error) {
		limitError = expressionLimitIn(error);
		throw error;
	}
	throw new EvaluationError(`Invalid regular expression: ${pattern}`);
}
