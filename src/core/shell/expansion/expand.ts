import { escapeRegExp } from '../../formats/regex/escape.ts';
import type { HereDoc, ParsedScript, Word, WordPart } from 'unbash';
import { requireMemory, WORD_SIZE } from '../../sim/limits/limits.ts';
import { spend, type Process } from '../../sim/process.ts';
import { ArithmeticError, evaluate, type ArithmeticScope } from './arithmetic.ts';
import { expandBraces } from './braces.ts';
import { glob } from './glob.ts';
import type { Interpreter } from '../interpreter/interpreter.ts';
import { parseLoosely } from '../interpreter/parse.ts';
import { isPattern, quotePattern } from './pattern.ts';
import { ShellError } from '../interpreter/shell-error.ts';
import { commandOutput, substituteProcess } from './substitution.ts';
import { Fields, QUOTED, textOf, UNQUOTED, type Piece, type QuoteContext } from './fields.ts';
import { addValues, elementOf, expandParameter, valuesOf } from './parameters.ts';

const STEPS_PER_PARSE = 4;

/** Expands a command's words into its arguments, applying all of bash's expansions, word splitting and globbing. */
export function* expandWords(shell: Interpreter, words: readonly Word[]): Process<string[]> {
	const out: string[] = [];
	let size = 0;
	const add = (text: string): void => {
		requireMemory((size += text.length + WORD_SIZE));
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
	return pieces.map((piece) => (piece.isQuoted ? escapeRegExp(piece.text) : piece.text)).join('');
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

export function* expandPieces(
	shell: Interpreter,
	word: Word,
	context: QuoteContext,
	isAssignment = false
): Process<Piece[]> {
	const fields = new Fields(undefined);
	yield* expandWord(shell, word, fields, context, isAssignment);
	fields.end();
	return fields.done.flatMap((field, i) => (i === 0 ? field : [{ text: ' ', isQuoted: false }, ...field]));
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

export function* expandWord(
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
			const output = (yield* commandOutput(shell, script, script.source ?? shell.source)).replace(/(?<!\n)\n+$/, '');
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
