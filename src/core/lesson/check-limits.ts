// cel-js doesn't count its steps, its `matches` uses RegExp, and neither can be replaced. So it evaluates a copy of each
// expression that calls our functions in those places.
import { EvaluationError, type Environment } from '@marcbachmann/cel-js';
import { limitIn } from '../sim/limits.ts';
import { compilePattern } from './check-pattern.ts';
import { LESSON_LIMITS, limitIs } from './lesson-limits.ts';

/** An expression is beyond a limit. The message is for its author. */
export class ExpressionLimitError extends Error {
	override name = 'ExpressionLimitError';
}

/** The same for any error that stands for a limit. */
export function expressionLimitIn(error: unknown): ExpressionLimitError | undefined {
	if (error instanceof ExpressionLimitError) return error;
	const limit = limitIn(error);
	return limit && new ExpressionLimitError(`${limit.message.replace(/^swarmlab: /, '')}.`);
}

/** A string in CEL. */
export const TEXT = /[rR]?[bB]?(?:"""[^]*?"""|'''[^]*?'''|"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*')/;
const TOKEN = new RegExp(`${TEXT.source}|//.*|\\.\\s*(\\w+)\\s*\\(|[()[\\]{},]`, 'g');
const LOOPS = ['all', 'exists', 'exists_one', 'map', 'filter'];

/** @param expression without mistakes */
export function guarded(expression: string): string {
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
/** CEL goes on after errors in `||` and `exists`, so this is kept until the end. */
let reached: ExpressionLimitError | undefined;

/** Adds the functions that `guarded` calls. */
export function registerGuards(environment: Environment): void {
	environment.registerFunction('list.counted(): dyn', counted);
	environment.registerFunction('map.counted(): dyn', counted);
	environment.registerFunction('counted(dyn): dyn', counted);
	environment.registerFunction('string.matchesInTime(string): bool', matches);
}

/** Evaluates a guarded expression once. @throws ExpressionLimitError */
export function withinLimits(evaluate: () => unknown): unknown {
	steps = 0;
	reached = undefined;
	try {
		const value = evaluate();
		spend(0);
		return value;
	} catch (error) {
		throw expressionLimitIn(reached ?? error) ?? error;
	}
}

export function spend(more: number): void {
	steps += more;
	if (steps > LESSON_LIMITS.expressionSteps)
		reached ??= new ExpressionLimitError(`this expression takes too long. ${limitIs('expressionSteps', 'steps')}`);
	if (reached) throw reached;
}

function counted(value: unknown): unknown {
	const items: unknown[] = Array.isArray(value) ? value : [];
	spend(sizeOf(value));
	// They could double in each loop.
	for (const item of items) if (typeof item === 'string' || Array.isArray(item)) spend(item.length);
	return value;
}

function sizeOf(value: unknown): number {
	if (typeof value === 'string' || Array.isArray(value)) return value.length;
	if (value instanceof Map) return value.size;
	return typeof value === 'object' && value !== null ? Object.keys(value).length : 0;
}

function matches(text: string, pattern: string): boolean {
	spend(1);
	try {
		const regex = compilePattern(pattern);
		if (regex) return regex.test(text);
	} catch (error) {
		reached = expressionLimitIn(error);
		throw error;
	}
	throw new EvaluationError(`Invalid regular expression: ${pattern}`);
}
