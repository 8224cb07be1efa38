import type { ParameterExpansionPart } from 'unbash';
import { appendChecked, requireMemory, WORD_SIZE } from '../../sim/limits/limits.ts';
import { spend, type Process } from '../../sim/process.ts';
import { regexOf } from '../../formats/regex/regex.ts';
import type { Interpreter } from '../interpreter/interpreter.ts';
import { matches, patternSource, withoutMatch } from './pattern.ts';
import { ShellError } from '../interpreter/shell-error.ts';
import { isName } from '../interpreter/variables.ts';
import { evaluateArithmetic, expandPattern, expandPieces, expandWord } from './expand.ts';
import { type Fields, textOf, UNQUOTED, type QuoteContext } from './fields.ts';
import { quoteForShell } from '../format/quote.ts';

/** The value of a parameter. `list` is set for `$@`, `$*` and whole arrays. */
type Values = { list: undefined; value: string | undefined } | { list: '@' | '*'; values: string[] };

export function elementOf(shell: Interpreter, name: string, index: number): string | undefined {
	const variable = shell.variables.find(name);
	if (!variable?.elements) return index === 0 || index === -1 ? shell.variables.get(name) : undefined;
	return variable.elements.get(index < 0 ? variable.elements.end + index : index);
}

export function valuesOf(shell: Interpreter, name: string, index: string | number | undefined): Values {
	if (name === '@' || name === '*') return { list: name, values: [...shell.positional] };
	if (index === '@' || index === '*') {
		const variable = shell.variables.find(name);
		const value = shell.variables.get(name);
		return {
			list: index,
			values: variable?.elements ? [...variable.elements.values()] : value === undefined ? [] : [value]
		};
	}
	if (typeof index === 'number') return { list: undefined, value: elementOf(shell, name, index) };
	return { list: undefined, value: scalarOf(shell, name) };
}

function scalarOf(shell: Interpreter, name: string): string | undefined {
	if (/^\d+$/.test(name)) return name === '0' ? shell.name : shell.positional[Number(name) - 1];
	switch (name) {
		case '#':
			return String(shell.positional.length);
		case '?':
			return String(shell.lastStatus);
		case '$':
			return String(shell.pid);
		case '!':
			return shell.lastBackgroundPid === undefined ? undefined : String(shell.lastBackgroundPid);
		case '-':
			return shell.optionLetters();
		default:
			return shell.variables.get(name);
	}
}

export function addValues(shell: Interpreter, from: Values, fields: Fields, context: QuoteContext, name = ''): void {
	if (from.list === undefined) {
		const value = from.value ?? '';
		if (from.value === undefined && shell.options.has('nounset') && name !== '')
			throw new ShellError(`${name}: unbound variable`, 127);
		if (context.inQuotes) fields.add(value, true);
		else fields.addSplit(value);
		return;
	}
	if (context.inQuotes && from.list === '*') {
		const ifs = shell.variables.get('IFS');
		fields.add(from.values.join(ifs === undefined ? ' ' : ifs.slice(0, 1)), true);
		return;
	}
	from.values.forEach((value, i) => {
		if (i > 0) fields.end(context.inQuotes);
		if (context.inQuotes) fields.add(value, true);
		else fields.addSplit(value);
	});
}

export function* expandParameter(
	shell: Interpreter,
	part: ParameterExpansionPart,
	fields: Fields,
	context: QuoteContext
): Process<void> {
	let name = part.parameter;
	const { operation } = part;
	if (name === '' || operation?.type === 'Unknown' || !(isName(name) || /^(\d+|[@*#?$!-])$/.test(name))) {
		throw new ShellError(`${part.text}: bad substitution`);
	}
	let index: string | number | undefined;
	if (part.index) {
		const text = part.index.text;
		index = text === '@' || text === '*' ? text : Number(yield* evaluateArithmetic(shell, text));
	}
	if (part.prefix === '!') {
		if (operation?.type === 'Names') {
			const names = shell.variables.names().filter((known: string) => known.startsWith(name));
			return addValues(shell, { list: operation.operator, values: names }, fields, context);
		}
		if (index === '@' || index === '*') {
			const keys = [
				...(shell.variables.find(name)?.elements?.keys() ?? (shell.variables.get(name) === undefined ? [] : [0]))
			];
			return addValues(shell, { list: index, values: keys.map(String) }, fields, context);
		}
		const target = (valuesOf(shell, name, index) as { value?: string }).value ?? '';
		const element = /^(\w+)\[(.+)\]$/.exec(target);
		if (target === '') throw new ShellError(`${name}: invalid indirect expansion`);
		if (!isName(target) && !element && !/^(\d+|[@*#?$!-])$/.test(target))
			throw new ShellError(`${target}: invalid variable name`);
		name = element?.[1] ?? target;
		index = element
			? /^[@*]$/.test(element[2]!)
				? element[2]!
				: Number(yield* evaluateArithmetic(shell, element[2]!))
			: undefined;
	}
	const values = valuesOf(shell, name, index);
	if (part.prefix === '#') {
		if (values.list === undefined && values.value === undefined && shell.options.has('nounset'))
			throw new ShellError(`${name}: unbound variable`, 127);
		const length = values.list === undefined ? charactersOf(values.value ?? '').length : values.values.length;
		const text = String(length);
		return context.inQuotes ? fields.add(text, true) : fields.addSplit(text);
	}
	if (operation === undefined) return addValues(shell, values, fields, context, name);
	if (operation.type === 'Default') return yield* expandDefault(shell, name, index, values, operation, fields, context);
	const changed = yield* applyOperation(shell, name, values, operation, part.text);
	return addValues(shell, changed, fields, context, name);
}

type Operation = NonNullable<ParameterExpansionPart['operation']>;

function* expandDefault(
	shell: Interpreter,
	name: string,
	index: string | number | undefined,
	values: Values,
	operation: Extract<Operation, { type: 'Default' }>,
	fields: Fields,
	context: QuoteContext
): Process<void> {
	const isUnset = values.list === undefined ? values.value === undefined : values.values.length === 0;
	const isEmpty = values.list === undefined ? (values.value ?? '') === '' : values.values.join(' ') === '';
	const isMissing = operation.operator.startsWith(':') ? isUnset || isEmpty : isUnset;
	const kind = operation.operator.at(-1);
	const operandContext: QuoteContext = context.inQuotes ? context : { inQuotes: false, splitsText: true };
	if (kind === '+') {
		if (!isMissing) yield* expandWord(shell, operation.operand, fields, operandContext);
		else if (context.inQuotes) fields.add('', true);
		return;
	}
	if (!isMissing) return addValues(shell, values, fields, context);
	if (kind === '-') {
		if (context.inQuotes && operation.operand.text === '') fields.add('', true);
		return yield* expandWord(shell, operation.operand, fields, operandContext);
	}
	const text = textOf(yield* expandPieces(shell, operation.operand, context));
	if (kind === '?') {
		throw new ShellError(
			`${name}: ${text || (operation.operator === ':?' ? 'parameter null or not set' : 'parameter not set')}`,
			127
		);
	}
	if (!isName(name)) throw new ShellError(`$${name}: cannot assign in this way`);
	if (typeof index === 'number') shell.variables.setElement(name, index, text);
	else shell.variables.set(name, text);
	return context.inQuotes ? fields.add(text, true) : fields.addSplit(text);
}

function* applyOperation(
	shell: Interpreter,
	name: string,
	values: Values,
	operation: Operation,
	text: string
): Process<Values> {
	const each = (change: (value: string) => string): Values =>
		values.list === undefined
			? { list: undefined, value: values.value === undefined ? undefined : change(values.value) }
			: { list: values.list, values: values.values.map(change) };
	switch (operation.type) {
		case 'Remove': {
			const pattern = yield* expandPattern(shell, operation.operand);
			return each((value) => withoutMatch(value, pattern, operation.operator));
		}
		case 'Replace': {
			const pattern = patternSource(yield* expandPattern(shell, operation.pattern));
			const replacement = yield* expandPieces(shell, operation.replacement, UNQUOTED);
			const fill = (match: string): string =>
				replacement.reduce(
					(all, { text, isQuoted }) => appendChecked(all, isQuoted ? text : text.replaceAll('&', () => match)),
					''
				);
			if (pattern === '') return values;
			const anchored =
				operation.operator === '/#' ? `^(?:${pattern})` : operation.operator === '/%' ? `(?:${pattern})$` : pattern;
			const regex = regexOf(anchored, 'su');
			const isGlobal = operation.operator === '//';
			return each((value) => {
				let out = '';
				let end = 0;
				let count = 0;
				for (const { 0: match, index } of regex.matchAll(value)) {
					if (match === '' && isGlobal) continue;
					requireMemory(out.length + ++count * WORD_SIZE);
					out += value.slice(end, index) + fill(match);
					end = index + match.length;
					if (!isGlobal) break;
				}
				spend(count);
				return appendChecked(out, value.slice(end));
			});
		}
		case 'Slice':
			return yield* slice(shell, name, values, operation);
		case 'CaseModification': {
			const pattern = operation.operand ? yield* expandPattern(shell, operation.operand) : '?';
			const isUp = operation.operator.startsWith('^');
			const change = (c: string): string => (matches(c, pattern) ? (isUp ? c.toUpperCase() : c.toLowerCase()) : c);
			const changed = new Map<string, string>();
			const once = (c: string): string => changed.get(c) ?? changed.set(c, change(c)).get(c)!;
			if (operation.operator.length === 2) return each((value) => characterList(value).map(once).join(''));
			return each((value) => {
				const [first] = value;
				return first === undefined ? '' : change(first) + value.slice(first.length);
			});
		}
		case 'Transform':
			switch (operation.operand.text) {
				case 'Q':
					return each(quoteForShell);
				case 'U':
					return each((value) => value.toUpperCase());
				case 'L':
					return each((value) => value.toLowerCase());
				case 'u':
					return each((value) => value.slice(0, 1).toUpperCase() + value.slice(1));
				default:
					throw new ShellError(`${text}: bad substitution`);
			}
		default:
			throw new ShellError(`${text}: bad substitution`);
	}
}

function* slice(
	shell: Interpreter,
	name: string,
	values: Values,
	operation: Extract<Operation, { type: 'Slice' }>
): Process<Values> {
	let offset = Number(yield* evaluateArithmetic(shell, operation.offset.text));
	const length = operation.length ? Number(yield* evaluateArithmetic(shell, operation.length.text)) : undefined;
	if (values.list !== undefined && name !== '@' && name !== '*')
		return sliceArray(shell, name, values.list, offset, length);
	const items = values.list === undefined ? charactersOf(values.value ?? '') : values.values;
	if (values.list !== undefined && (name === '@' || name === '*')) {
		// Positional parameters start at 1, so offset 0 includes $0.
		values.values.unshift(shell.name);
		if (operation.offset.text.trim() === '') offset = 1;
	}
	const start = offset < 0 ? items.length + offset : offset;
	if (start < 0 || start > items.length)
		return values.list === undefined ? { list: undefined, value: '' } : { list: values.list, values: [] };
	let end = length === undefined ? items.length : length < 0 ? items.length + length : start + length;
	if (length !== undefined && length < 0 && (end < start || values.list !== undefined)) {
		throw new ShellError(`${operation.length!.text.trim()}: substring expression < 0`);
	}
	end = Math.min(end, items.length);
	const cut = items.slice(start, end);
	if (typeof cut === 'string') return { list: undefined, value: cut };
	return values.list === undefined ? { list: undefined, value: cut.join('') } : { list: values.list, values: cut };
}

/** Returns the text in a form that can be indexed by code point. Only text with surrogate pairs needs an array. */
function charactersOf(text: string): string | string[] {
	return /[\ud800-\udbff]/.test(text) ? characterList(text) : text;
}

function characterList(text: string): string[] {
	requireMemory(text.length * 8);
	return [...text];
}

/**
 * Implements `${array[@]:offset:length}`. Arrays can be sparse: `offset` is an index, but `length` counts existing
 * elements.
 */
function sliceArray(
	shell: Interpreter,
	name: string,
	list: '@' | '*',
	offset: number,
	length: number | undefined
): Values {
	const value = shell.variables.get(name);
	const elements = [...(shell.variables.find(name)?.elements ?? (value === undefined ? [] : [[0, value] as const]))];
	const end = (elements.at(-1)?.[0] ?? -1) + 1;
	const start = offset < 0 ? end + offset : offset;
	const from = elements.filter(([index]) => index >= start).map(([, element]) => element);
	return { list, values: start < 0 ? [] : from.slice(0, length) };
}
