import { escapeRegExp } from '../../../formats/regex/escape.ts';
import { regexOf, type Regex } from '../../../formats/regex/regex.ts';
import { SqlError } from './error.ts';
import type { Column, Expression, Value } from './statement.ts';
import type { Dialect } from './tokens.ts';
import { isNumber, textOf, timeText } from './values.ts';

/** The context in which an SQL expression is evaluated. */
export interface EvalContext {
	dialect: Dialect;
	/** True if strings sort by character code, as they do with LANG=C and on Alpine. */
	isBytewise?: boolean;
	columns: readonly Column[];
	table: string;
	/** The clause being evaluated, such as 'where clause'. Used in "unknown column" errors. */
	clause?: string;
	/** The results of SQL functions that take no arguments, such as `{ version: '18.6' }`. */
	facts: Readonly<Record<string, Value>>;
	nowMs: number;
}

export type ValueKind = 'number' | 'text' | 'boolean';

const AGGREGATES = ['count', 'sum', 'min', 'max'];
const TEXT_FUNCTIONS: Readonly<Record<string, (text: string) => Value>> = {
	length: (text) => [...text].length,
	lower: (text) => text.toLowerCase(),
	upper: (text) => text.toUpperCase()
};

export function isAggregate(expression: Expression): boolean {
	if (expression.kind === 'call') return AGGREGATES.includes(expression.name) || expression.args.some(isAggregate);
	return expression.kind === 'operation' && expression.operands.some(isAggregate);
}

/**
 * Returns an expression's result type, which determines how clients align the column.
 * @throws SqlError if the expression uses an unknown column
 */
export function kindOf(expression: Expression, scope: EvalContext): ValueKind {
	switch (expression.kind) {
		case 'value':
			return typeof expression.value === 'number'
				? 'number'
				: typeof expression.value === 'boolean'
					? 'boolean'
					: 'text';
		case 'column': {
			const { type } = columnOf(expression, scope);
			return isNumber(type) || (type.name === 'boolean' && scope.dialect === 'mysql')
				? 'number'
				: type.name === 'boolean'
					? 'boolean'
					: 'text';
		}
		case 'call': {
			const { name, args } = expression;
			if (name === 'count' || name === 'sum' || name === 'length') return 'number';
			return args[0] ? kindOf(args[0], scope) : typeof scope.facts[name] === 'boolean' ? 'boolean' : 'text';
		}
		case 'operation':
			for (const operand of expression.operands) kindOf(operand, scope);
			return /^[-+*]$/.test(expression.operator) ? 'number' : expression.operator === '||' ? 'text' : 'boolean';
		default:
			return 'text';
	}
}

export function columnOf(
	{ name, at }: { name: string; at: number },
	{ columns, dialect, table, clause }: EvalContext
): Column {
	const found = columns.find((column) =>
		dialect === 'mysql' ? column.name.toLowerCase() === name.toLowerCase() : column.name === name
	);
	if (!found)
		throw new SqlError(
			{ kind: 'no column', name, ...(table === '' ? {} : { table }), ...(clause === undefined ? {} : { clause }) },
			at
		);
	return found;
}

/**
 * Evaluates an expression for a group of rows. Aggregates use all the rows, and other expressions use only the first.
 */
export function evaluate(expression: Expression, rows: readonly (readonly Value[])[], scope: EvalContext): Value {
	const { kind } = expression;
	if (kind === 'value') return expression.value;
	if (kind === 'default') throw unsimulated('DEFAULT');
	if (kind === 'column') return rows[0]?.[scope.columns.indexOf(columnOf(expression, scope))] ?? null;
	if (kind === 'operation') {
		const operands = expression.operands.map((operand) => evaluate(operand, rows, scope));
		return applyOperator(expression.operator, operands, scope);
	}
	const { name, args } = expression;
	if (AGGREGATES.includes(name)) return aggregate(name, args[0], rows, scope);
	const [arg, ...more] = args.map((each) => evaluate(each, rows, scope));
	if (arg === undefined) {
		if (/^(now|current_timestamp)$/.test(name))
			return (
				timeText(scope.nowMs) +
				(scope.dialect === 'postgres' ? `.${String(Math.trunc(scope.nowMs % 1000)).padStart(3, '0')}+00` : '')
			);
		if (name === 'current_date') return timeText(scope.nowMs).slice(0, 10);
		if (Object.hasOwn(scope.facts, name)) return scope.facts[name]!;
	} else if (more.length === 0 && Object.hasOwn(TEXT_FUNCTIONS, name)) {
		return arg === null ? null : TEXT_FUNCTIONS[name]!(textOf(arg, scope.dialect)!);
	}
	throw unsimulated(`the function ${name}`);
}

function aggregate(
	name: string,
	arg: Expression | undefined,
	rows: readonly (readonly Value[])[],
	scope: EvalContext
): Value {
	if (!arg) return rows.length;
	const values = rows.map((row) => evaluate(arg, [row], scope)).filter((value) => value !== null);
	if (name === 'count') return values.length;
	if (values.length === 0) return null;
	if (name === 'sum') {
		const scale = Math.max(...values.map((value) => /\.(\d+)$/.exec(String(value))?.[1]!.length ?? 0));
		const sum = values.reduce((total: number, value) => total + Number(value), 0);
		return scale === 0 ? sum : sum.toFixed(scale);
	}
	return values.reduce((best, value) => (compare(value, best, scope) > 0 === (name === 'max') ? value : best));
}

/** Applies an operator, using SQL's three-valued logic (true, false and NULL). */
function applyOperator(
	operator: string,
	[left = null, right = null, ...more]: readonly Value[],
	scope: EvalContext
): Value {
	const { dialect } = scope;
	switch (operator) {
		case 'is null':
			return left === null;
		case 'is not null':
			return left !== null;
		case 'not':
			return left === null ? null : !isTrue(left);
		case 'and':
			return left !== null && !isTrue(left)
				? false
				: right !== null && !isTrue(right)
					? false
					: left === null || right === null
						? null
						: true;
		case 'or':
			return isTrue(left) || isTrue(right) ? true : left === null || right === null ? null : false;
		case 'in':
			return left === null
				? null
				: [right, ...more].some((value) => value !== null && compare(left, value, scope) === 0);
		case 'not in':
			return left === null
				? null
				: ![right, ...more].some((value) => value !== null && compare(left, value, scope) === 0);
		default:
	}
	if (left === null || right === null) return null;
	switch (operator) {
		case '+':
			return Number(left) + Number(right);
		case '-':
			return Number(left) - Number(right);
		case '*':
			return Number(left) * Number(right);
		case '||':
			return `${textOf(left, dialect)}${textOf(right, dialect)}`;
		case 'like':
		case 'not like':
			return likePattern(String(right), dialect).test(String(left)) === (operator === 'like');
		default: {
			const order = compare(left, right, scope);
			return (
				(order < 0 && operator.includes('<')) ||
				(order > 0 && operator.includes('>')) ||
				(order === 0 && operator.includes('='))
			);
		}
	}
}

export function isTrue(value: Value): boolean {
	return value === true || (typeof value === 'number' && value !== 0);
}

/** Compares two values using the default collation. MySQL ignores case, and PostgreSQL only uses case to break ties. */
export function compare(
	a: Value,
	b: Value,
	{ dialect, isBytewise }: Pick<EvalContext, 'dialect' | 'isBytewise'>
): number {
	if (typeof a === 'number' || typeof b === 'number') return Number(a) - Number(b);
	const [left, right] = [String(a), String(b)];
	if (isBytewise) return left === right ? 0 : left < right ? -1 : 1;
	const [lowLeft, lowRight] = [left.toLowerCase(), right.toLowerCase()];
	if (lowLeft !== lowRight) return lowLeft < lowRight ? -1 : 1;
	return dialect === 'mysql' || left === right ? 0 : left > right ? -1 : 1;
}

function likePattern(pattern: string, dialect: Dialect): Regex {
	const source = escapeRegExp(pattern).replace(/%/g, '.*').replace(/_/g, '.');
	return regexOf(`^${source}$`, dialect === 'mysql' ? 'isu' : 'su');
}

function unsimulated(what: string): SqlError {
	return new SqlError({ kind: 'unsimulated', what });
}
