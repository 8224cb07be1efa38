import type { HereDoc, ParameterExpansionPart, ParsedScript, Word, WordPart } from 'unbash';
import { grown, needMemory, WORD_SIZE } from '../sim/limits.ts';
import { spend, type Process } from '../sim/process.ts';
import { regexOf } from '../formats/regex/regex.ts';
import { CHARACTERS_PER_STEP } from '../sim/stream.ts';
import { singleQuoted } from '../formats/shell-quote.ts';
import { ArithmeticError, evaluate, type ArithmeticScope } from './arithmetic.ts';
import { expandBraces } from './braces.ts';
import { glob } from './glob.ts';
import type { Interpreter } from './interpreter.ts';
import { parseLoosely } from './parse.ts';
import { isPattern, matches, patternSource, quotePattern, withoutMatch } from './pattern.ts';
import { ShellError } from './shell-error.ts';
import { commandOutput, substituteProcess } from './substitution.ts';
import { isName } from './variables.ts';

interface Piece {
	text: string;
	/** True if the text is protected from word splitting and globbing. */
	isQuoted: boolean;
}

/** Collects the fields that result from expanding one word. */
class Fields {
	readonly done: Piece[][] = [];
	private current: Piece[] | undefined;
	private size = 0;

	/** @param ifs The field separators, or undefined to disable word splitting. */
	constructor(readonly ifs: string | undefined) {}

	add(text: string, isQuoted: boolean): void {
		if (text === '' && !isQuoted) return;
		needMemory((this.size += text.length + WORD_SIZE));
		spend(0.25 + text.length / CHARACTERS_PER_STEP);
		(this.current ??= []).push({ text, isQuoted });
	}

	/** Adds the result of an unquoted expansion, splitting it at IFS characters (POSIX 2.6.5). */
	addSplit(text: string): void {
		const { ifs } = this;
		if (ifs === undefined || ifs === '') return this.add(text, false);
		const isSpace = (c: string | undefined): boolean => c !== undefined && ifs.includes(c) && ' \t\n'.includes(c);
		let start = 0;
		for (let i = 0; i < text.length;) {
			if (!ifs.includes(text[i]!)) {
				i++;
				continue;
			}
			this.add(text.slice(start, i), false);
			while (isSpace(text[i])) i++;
			const isDelimiter = i < text.length && ifs.includes(text[i]!);
			if (isDelimiter) i++;
			while (isSpace(text[i])) i++;
			this.end(isDelimiter);
			start = i;
		}
		this.add(text.slice(start), false);
	}

	/** Ends the current field. If no field was started, `force` adds an empty field. */
	end(force = false): void {
		if (this.current) this.done.push(this.current);
		else if (force) {
			needMemory((this.size += WORD_SIZE));
			this.done.push([]);
		}
		this.current = undefined;
	}
}

/** The quoting context in which part of a word is expanded. */
interface QuoteContext {
	/** True inside double quotes or a here-document. */
	inQuotes: boolean;
	/** True if literal text is also split into fields, as in the default value of `${x:-a b}`. */
	splitsText?: boolean;
}

const STEPS_PER_PARSE = 4;

const UNQUOTED: QuoteContext = { inQuotes: false };
const QUOTED: QuoteContext = { inQuotes: true };

/** Expands a command's words into its arguments, applying all of bash's expansions, word splitting and globbing. */
export function* expandWords(shell: Interpreter, words: readonly Word[]): Process<string[]> {
	const out: string[] = [];
	let size = 0;
	const add = (text: string): void => {
		needMemory((size += text.length + WORD_SIZE));
		out.push(text);
	};
	for (const word of words) {
		for (const single of bracesOf(word)) {
			if (!single.parts && !/[\\~]/.test(single.text)) {
				add(single.text);
				continue;
			}
			const fields = new Fields(shell.variables.get('IFS') ?? ' \t\n');
			yield* expandWord(shell, single, fields, UNQUOTED);
			fields.end();
			for (const field of fields.done) pathNames(shell, field).forEach(add);
		}
	}
	return out;
}

/** Expands a word to a single string, without splitting or globbing. Used for assignments, `case` and here-strings. */
export function* expandText(shell: Interpreter, word: Word, options: { isAssignment?: boolean } = {}): Process<string> {
	if (!word.parts && !/[\\~]/.test(word.text)) return word.text;
	return textOf(yield* expandPieces(shell, word, UNQUOTED, options.isAssignment));
}

/** Expands a word into a glob pattern. Quoted characters are escaped with backslashes. */
export function* expandPattern(shell: Interpreter, word: Word): Process<string> {
	return patternOf(yield* expandPieces(shell, word, UNQUOTED));
}

/** Expands a word into a regular expression for `[[ =~ ]]`. Quoted characters match literally. */
export function* expandRegex(shell: Interpreter, word: Word): Process<string> {
	const pieces = yield* expandPieces(shell, word, UNQUOTED);
	return pieces
		.map((piece) => (piece.isQuoted ? piece.text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&') : piece.text))
		.join('');
}

/** Expands the body of a here-document. */
export function* expandHereDocument(shell: Interpreter, node: HereDoc): Process<string> {
	const untab = node.operator === '<<-';
	if (node.delimiter?.quoted) return untab ? node.body.text.replace(/^\t+/gm, '') : node.body.text;
	if (!node.body.parts) {
		const text = untab ? node.body.text.replace(/^\t+/gm, '') : node.body.text;
		return text.replace(/\\(\n|[\\$`])/g, (_, c: string) => (c === '\n' ? '' : c));
	}
	const fields = new Fields(undefined);
	let atLineStart = true;
	for (const part of node.body.parts) {
		if (part.type === 'Literal') {
			let text = part.value;
			if (untab) text = text.replace(/\n\t+/g, '\n').replace(atLineStart ? /^\t+/ : /^$/, '');
			atLineStart = text.endsWith('\n');
			fields.add(text, true);
		} else {
			yield* expandPart(shell, part, fields, QUOTED);
			atLineStart = false;
		}
	}
	fields.end();
	return textOf(fields.done[0] ?? []);
}

/**
 * Expands parameters, commands and arithmetic in `text`, treating quotes as ordinary characters. Used for prompts and
 * arithmetic expressions.
 */
export function* expandString(shell: Interpreter, text: string): Process<string> {
	if (!/[$`\\]/.test(text)) return text;
	spend(STEPS_PER_PARSE);
	let mark = 'END';
	while (text.includes(mark)) mark += '_';
	const command = parseLoosely(`: <<${mark}\n${text}\n${mark}\n`).commands[0]?.command;
	const node = command?.type === 'Command' ? command.redirects[0] : undefined;
	if (node?.type !== 'HereDoc') return text;
	return (yield* expandHereDocument(shell, node)).replace(/\n$/, '');
}

/**
 * Expands and evaluates an arithmetic expression.
 * @throws ShellError if the expression is invalid.
 */
export function* evaluateArithmetic(shell: Interpreter, text: string): Process<bigint> {
	const expanded = (yield* expandString(shell, text)).replace(/"/g, '');
	return evaluateExpanded(shell, expanded);
}

export function evaluateExpanded(shell: Interpreter, text: string): bigint {
	try {
		return evaluate(text.trim(), arithmeticScope(shell));
	} catch (error) {
		if (error instanceof ArithmeticError) throw new ShellError(error.message);
		throw error;
	}
}

function arithmeticScope(shell: Interpreter): ArithmeticScope {
	return {
		get(name, index) {
			const value = index === undefined ? shell.variables.get(name) : elementOf(shell, name, index);
			if (value === undefined && shell.options.has('nounset')) throw new ShellError(`${name}: unbound variable`, 127);
			return value;
		},
		set(name, index, value) {
			if (index === undefined) shell.variables.set(name, value);
			else shell.variables.setElement(name, index, value);
		}
	};
}

/** Applies brace expansion to a word, and parses the resulting words. */
function bracesOf(word: Word): Word[] {
	if (!word.text.includes('{') || !word.parts?.some((part) => part.type === 'BraceExpansion')) return [word];
	const texts = expandBraces(word.text);
	if (texts.length === 1 && texts[0] === word.text) return [word];
	return texts.flatMap((text) => {
		if (/^[\w./:%@+,=-]+$/.test(text)) return [plainWord(text)];
		const command = parseLoosely(`: ${text}`).commands[0]?.command;
		return command?.type === 'Command' ? command.args.flatMap((made) => (made.type === 'Word' ? [made] : [])) : [];
	});
}

function plainWord(text: string): Word {
	return { type: 'Word', text, value: text, pos: 0, end: text.length };
}

function* expandPieces(shell: Interpreter, word: Word, context: QuoteContext, isAssignment = false): Process<Piece[]> {
	const fields = new Fields(undefined);
	yield* expandWord(shell, word, fields, context, isAssignment);
	fields.end();
	return fields.done.flatMap((field, i) => (i === 0 ? field : [{ text: ' ', isQuoted: false }, ...field]));
}

function textOf(pieces: readonly Piece[]): string {
	return pieces.map((piece) => piece.text).join('');
}

function patternOf(pieces: readonly Piece[]): string {
	return pieces.map((piece) => (piece.isQuoted ? quotePattern(piece.text) : piece.text)).join('');
}

function pathNames(shell: Interpreter, field: readonly Piece[]): string[] {
	const text = textOf(field);
	if (shell.options.has('noglob') || !field.some((piece) => !piece.isQuoted && /[*?[]|[@+!]\(/.test(piece.text)))
		return [text];
	const pattern = patternOf(field);
	if (!isPattern(pattern)) return [text];
	const names = glob(shell.machine.files, shell.cwd, pattern);
	return names.length > 0 ? names : shell.options.has('nullglob') ? [] : [text];
}

function* expandWord(
	shell: Interpreter,
	word: Word,
	fields: Fields,
	context: QuoteContext,
	isAssignment = false
): Process<void> {
	if (!word.parts) {
		if (context.inQuotes) fields.add(word.text.replace(/\\([\\$`"])/g, '$1'), true);
		else addLiteral(shell, word.text, fields, context, true, isAssignment);
		return;
	}
	let isFirst = true;
	for (const part of word.parts) {
		if (part.type === 'Literal' && !context.inQuotes)
			addLiteral(shell, part.text, fields, context, isFirst, isAssignment);
		else yield* expandPart(shell, part, fields, context);
		isFirst = false;
	}
}

/** Adds unquoted literal text, handling tilde expansion and backslash escapes. */
function addLiteral(
	shell: Interpreter,
	text: string,
	fields: Fields,
	context: QuoteContext,
	isFirst: boolean,
	isAssignment: boolean
): void {
	const homes = isAssignment ? /(^|:)~([\w.-]*)(?=[/:]|$)/g : /(^)~([\w.+-]*)(?=\/|$)/;
	let rest = text;
	if (isFirst && text.includes('~')) {
		const replaced = text.replace(homes, (whole, before: string, user: string) => {
			const home = homeOf(shell, user);
			return home === undefined ? whole : `${before}${quotePattern(home)}`;
		});
		rest = replaced;
	}
	const add = (plain: string): void => (context.splitsText ? fields.addSplit(plain) : fields.add(plain, false));
	let run = '';
	for (let i = 0; i < rest.length; i++) {
		const c = rest[i]!;
		if (c !== '\\') {
			run += c;
			continue;
		}
		add(run);
		run = '';
		const next = rest[++i];
		if (next === undefined) fields.add('\\', true);
		else if (next !== '\n') fields.add(next, true);
	}
	add(run);
}

function homeOf(shell: Interpreter, user: string): string | undefined {
	if (user === '') return shell.variables.get('HOME') ?? '/root';
	if (user === '+') return shell.variables.get('PWD');
	if (user === '-') return shell.variables.get('OLDPWD');
	return user === 'root' ? '/root' : undefined;
}

function* expandPart(shell: Interpreter, part: WordPart, fields: Fields, context: QuoteContext): Process<void> {
	switch (part.type) {
		case 'Literal':
			fields.add(part.value, context.inQuotes);
			return;
		case 'Glob':
			if (part.kind !== 'bracket') return fields.add(part.text, context.inQuotes);
			fields.add('[', context.inQuotes);
			for (const inner of part.parts) {
				if (inner.type === 'Literal' && !context.inQuotes)
					addLiteral(shell, inner.text, fields, UNQUOTED, false, false);
				else yield* expandPart(shell, inner, fields, context);
			}
			fields.add(']', context.inQuotes);
			return;
		case 'SingleQuoted':
		case 'AnsiCQuoted':
			return fields.add(part.value, true);
		case 'DoubleQuoted':
		case 'LocaleString':
			if (part.parts.length === 0) fields.add('', true);
			for (const inner of part.parts) yield* expandPart(shell, inner, fields, QUOTED);
			return;
		case 'SimpleExpansion':
			return addValues(shell, valuesOf(shell, part.text.slice(1), undefined), fields, context, part.text.slice(1));
		case 'ParameterExpansion':
			return yield* expandParameter(shell, part, fields, context);
		case 'CommandExpansion': {
			const script = part.script ?? EMPTY_SCRIPT;
			const output = (yield* commandOutput(shell, script, script.source ?? shell.source)).replace(/\n+$/, '');
			return context.inQuotes ? fields.add(output, true) : fields.addSplit(output);
		}
		case 'ArithmeticExpansion': {
			const inner = part.text.startsWith('$((') ? part.text.slice(3, -2) : part.text.slice(2, -1);
			const value = String(yield* evaluateArithmetic(shell, inner));
			return context.inQuotes ? fields.add(value, true) : fields.addSplit(value);
		}
		case 'ExtendedGlob':
			return fields.add(part.text, context.inQuotes);
		case 'BraceExpansion':
			if (!part.parts) return fields.add(part.text, context.inQuotes);
			fields.add('{', false);
			for (const inner of part.parts) yield* expandPart(shell, inner, fields, context);
			fields.add('}', false);
			return;
		case 'ProcessSubstitution':
			return fields.add(substituteProcess(shell, part.script ?? EMPTY_SCRIPT, part.operator), true);
	}
}

const EMPTY_SCRIPT: ParsedScript = { type: 'Script', pos: 0, end: 0, shebang: undefined, commands: [] };

/** The value of a parameter. `list` is set for `$@`, `$*` and whole arrays. */
type Values = { list: undefined; value: string | undefined } | { list: '@' | '*'; values: string[] };

function elementOf(shell: Interpreter, name: string, index: number): string | undefined {
	const variable = shell.variables.find(name);
	if (!variable?.elements) return index === 0 || index === -1 ? shell.variables.get(name) : undefined;
	return variable.elements.get(index < 0 ? variable.elements.end + index : index);
}

function valuesOf(shell: Interpreter, name: string, index: string | number | undefined): Values {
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

function addValues(shell: Interpreter, from: Values, fields: Fields, context: QuoteContext, name = ''): void {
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

function* expandParameter(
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
					(all, { text, isQuoted }) => grown(all, isQuoted ? text : text.replaceAll('&', () => match)),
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
					needMemory(out.length + ++count * WORD_SIZE);
					out += value.slice(end, index) + fill(match);
					end = index + match.length;
					if (!isGlobal) break;
				}
				spend(count);
				return grown(out, value.slice(end));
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

/** Quotes a value like bash: with single quotes, or with `$'…'` if it contains control characters. */
export function quoteForShell(value: string): string {
	if (/[\x00-\x1f\x7f]/.test(value)) {
		const escapes: Record<string, string> = {
			'\n': '\\n',
			'\t': '\\t',
			'\r': '\\r',
			'\x1b': '\\E',
			'\x07': '\\a',
			'\b': '\\b'
		};

		return `$'${value.replace(/[\\']/g, '\\$&').replace(/[\x00-\x1f\x7f]/g, (c) => escapes[c] ?? `\\${c.charCodeAt(0).toString(8).padStart(3, '0')}`)}'`;
	}
	return singleQuoted(value);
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
	needMemory(text.length * 8);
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
