import {
	forEachChild,
	parse,
	type Command,
	type CommandArgument,
	type Redirection,
	type SyntaxNode,
	type Word,
	type WordPart
} from 'unbash';
import { PROGRAMS, SHELLS } from '../harmless.ts';
import { GAP } from '../picture-redactor.ts';
import { scanComments, type Span } from './comments.ts';
import { Excerpt } from './excerpt.ts';
import { scanFile } from './file-values.ts';
import { baseName, type Scan } from './scan.ts';

/** Where a command's output goes: to the screen, into a file, to a program that takes a secret, or to any other one. */
type Sink = 'screen' | 'secret' | 'program' | { file: string };

/** Matches the commands that read a secret or a password from their input. */
const TAKES_SECRET = /\b(?:secret create|login|htpasswd|passwd|chpasswd)\b/;
/** Matches the options whose value is a command line. */
const LINE_OPTION = /^--(?:health-cmd|args)$/;
/** Matches the options of ssh that take a value. */
const SSH_OPTION = /^-[bcFiJlLopR]$/;
const TEXT_TOOL = /^(?:grep|sed|awk|jq|test|\[)$/;
const MAX_DEPTH = 6;

/** Finds the hidden values in a command line or a script. */
export function scanLine(line: Excerpt, scan: Scan, sink: Sink = 'screen', depth = 0): void {
	const script = depth > MAX_DEPTH ? undefined : parse(line.text);
	if (!script || script.errors?.length) scan.isChecked = false;
	if (!script) return;
	new LineScanner(line, scan, depth).visit(script, sink);
	if (line.text.includes('#')) scanComments(line, wordSpans(script), scan);
}

/** Returns the places of a script's words, here-documents and sums. Only what's between them can be a comment. */
function wordSpans(node: SyntaxNode, spans: Span[] = []): Span[] {
	if (node.type === 'HereDoc') spans.push([node.body.pos, node.body.end]);
	if (node.type === 'Word' || node.type === 'ArithmeticCommand') spans.push([node.pos, node.end]);
	else forEachChild(node, (child) => void wordSpans(child, spans));
	return spans;
}

/**
 * Finds the hidden values in a command's words.
 * @param shown the words with their gaps
 */
export function scanWords(
	words: readonly Excerpt[],
	scan: Scan,
	shown = scan.known.redactor.command(words.map(({ text }) => text)),
	depth = 0
): void {
	for (const [i, word] of words.entries()) {
		const [program = '', before = ''] = [words[i - 2]?.text, words[i - 1]?.text];
		const option = /^--[\w-]+(?==)/.exec(word.text)?.[0] ?? '';
		if (LINE_OPTION.test(before) || (SHELLS.has(baseName(program)) && /^-[elux]*c$/.test(before)))
			scanLine(word, scan, 'screen', depth + 1);
		else if (LINE_OPTION.test(option)) scanLine(word.slice(option.length + 1), scan, 'screen', depth + 1);
		else scan.redacted(word, shown[i]!, shown[i - 1]?.includes(GAP) ? '' : before);
	}
}

class LineScanner {
	constructor(
		private readonly line: Excerpt,
		private readonly scan: Scan,
		private readonly depth: number
	) {}

	visit(node: SyntaxNode, sink: Sink): void {
		const { known } = this.scan;
		switch (node.type) {
			case 'Command':
				return this.command(node, sink);
			case 'Redirected':
				return this.visit(node.command, this.sinkOf(node.redirects) ?? sink);
			case 'Pipeline': {
				let next = sink;
				for (const command of node.commands.toReversed()) {
					this.visit(command, next);
					next = command.type === 'Command' ? this.inputOf(command, next) : 'program';
				}
				return;
			}
			case 'For':
				known.variables.add(node.name.value);
				for (const word of node.wordlist ?? []) {
					const value = this.valueOf(word);
					if (known.hiddenVariables.has(node.name.value)) this.scan.setting('', value, `for ${node.name.value} in`);
				}
				return this.visit(node.body, sink);
			case 'Assignment':
				known.variables.add(node.name);
				for (const word of node.value.type === 'Word' ? [node.value] : node.value.elements)
					this.scan.setting(node.name, this.valueOf(word));
				return;
			case 'Function':
				known.definitions.set(node.name.value, []);
				return this.visit(node.body, sink);
			case 'Word':
				return void this.valueOf(node);
			default:
				forEachChild(node, (child) => this.visit(child, sink));
		}
	}

	private command(command: Command, outer: Sink): void {
		const { scan } = this;
		const sink = this.sinkOf(command.redirects) ?? outer;
		const input = this.inputOf(command, outer);
		if (command.name?.value === 'alias') return command.args.forEach((word) => this.alias(word));
		for (const node of [...command.prefix, ...command.suffix]) {
			if (node.type === 'Assignment') this.visit(node, sink);
			else if (node.type === 'HereString' && node.target) this.send(this.valueOf(node.target), input, '<<<');
			else if (node.type === 'HereDoc') {
				const { body } = node;
				const text = body.parts ? this.joined(body.parts, /\\([$`\\])/g) : this.line.slice(body.pos, body.end);
				this.send(text, input, '<<');
			} else if (node.type === 'Redirect' && node.operator === '<' && input === 'secret')
				scan.known.secretFiles.add(baseName(node.target?.value ?? ''));
		}
		const nodes = [...(command.name ? [command.name] : []), ...command.suffix.filter((node) => node.type === 'Word')];
		const words = nodes.map((node) => this.valueOf(node));
		const start = this.startOf(words.map(({ text }) => text));
		const [program, ...rest] = words.slice(start);
		if (!program) return;
		const texts = [program, ...rest].map(({ text }) => text);
		if (start > 0 && rest.length === 0 && /\s/.test(program.text)) return scanLine(program, scan, sink, this.depth + 1);
		if (program.text === 'echo' || program.text === 'printf') return this.print(nodes.slice(start), rest, sink);
		if (TEXT_TOOL.test(program.text)) scan.freeTexts.push(...rest);
		if (program.text === 'read') for (const name of texts) scan.known.variables.add(name);
		if (/^(?:sed|awk)$/.test(program.text) && texts.some((word) => /^-i|^--in-place/.test(word)))
			scan.isChecked = false;
		const isSecret = (program.text === 'cat' && sink === 'secret') || / secret create /.test(texts.join(' '));
		if (isSecret) scan.known.secretFiles.add(baseName(texts.at(-1)!));
		const meant = scan.known.definitions.get(program.text);
		const first = meant?.length ? meant : [program.text];
		const shown = scan.known.redactor.script([...first, ...texts.slice(1)]).slice(first.length);
		// A function may run its arguments, as in `everywhere 'docker pull nginx'`.
		const isLine = ({ text }: Excerpt): boolean =>
			meant?.length === 0 && PROGRAMS.has(/^\S+(?= )/.exec(text)?.[0] ?? '');
		for (const line of rest.filter(isLine)) scanLine(line, scan, sink, this.depth + 1);
		const kept = rest.map((word, i) => (isLine(word) ? word.text : shown[i]!));
		scanWords([program, ...rest], scan, [program.text, ...kept], this.depth);
	}

	private alias(node: CommandArgument): void {
		const word = node.type === 'Word' ? node : node.value;
		if (word.type !== 'Word') return;
		const value = this.valueOf(word);
		const name = node.type === 'Word' ? value.text.split('=')[0]! : node.name;
		const line = node.type === 'Word' ? value.slice(name.length + 1) : value;
		this.scan.known.definitions.set(
			name,
			line.words().map(({ text }) => text)
		);
		scanLine(line, this.scan, 'screen', this.depth + 1);
	}

	/** Returns the index of the word at which the command begins that `sudo` or `ssh` runs. */
	private startOf(words: readonly string[], at = 0): number {
		if (words[at] === 'sudo' && /^-[EHn]+$/.test(words[at + 1] ?? '')) return this.startOf(words, at + 2);
		if (words[at] === 'sudo' && !words[at + 1]?.startsWith('-')) return this.startOf(words, at + 1);
		if (words[at] !== 'ssh') return at;
		let host = at + 1;
		while (words[host]?.startsWith('-')) host += SSH_OPTION.test(words[host]!) ? 2 : 1;
		return this.startOf(words, host + 1);
	}

	private print([program, ...nodes]: readonly Word[], words: readonly Excerpt[], sink: Sink): void {
		const first = words.findIndex(({ text }) => !/^-[neE]{1,2}$/.test(text));
		if (first < 0) return;
		if (sink === 'screen') return void this.scan.freeTexts.push(...words);
		const label = program!.value;
		if (label === 'printf' && words.length > 1) {
			if (!/^(?:%s|\\n|\W|\w+=)*$/.test(words[0]!.text)) this.scan.isChecked = false;
			return words.slice(1).forEach((word) => this.scan.hide(word, label, sink === 'secret'));
		}
		// All that echo prints is one value, because a passphrase needs no quotes there.
		const text = Excerpt.joined(
			words.flatMap((word, i) =>
				i < first ? [] : i === first ? [word] : [this.line.slice(nodes[i - 1]!.end, nodes[i - 1]!.end + 1), word]
			)
		);
		const hasEscapes = label === 'printf' || words.slice(0, first).some((option) => option.text.includes('e'));
		this.send(hasEscapes ? text.decoded(/\\n/g, () => '\n') : text, sink, label);
	}

	private send(text: Excerpt, sink: Sink, label: string): void {
		if (typeof sink === 'object') scanFile(sink.file, text, this.scan);
		else if (sink === 'screen') this.scan.freeTexts.push(text);
		else if (sink === 'secret' || (sink === 'program' && !/^(?:y|yes|n|no)$/.test(text.text.trim())))
			this.scan.hide(text.trimmed(), label, sink === 'secret');
	}

	private sinkOf(redirects: readonly Redirection[]): Sink | undefined {
		const last = redirects.findLast(
			(one) => one.type === 'Redirect' && /^&?>[>|]?$/.test(one.operator) && !one.descriptor
		);
		const file = last?.type === 'Redirect' ? last.target?.value : undefined;
		return file === undefined || file === '/dev/null' ? undefined : { file };
	}

	/** Returns what becomes of a command's input. */
	private inputOf({ name, args, redirects }: Command, outer: Sink): Sink {
		const all = [name?.value ?? '', ...args.map((word) => (word.type === 'Word' ? word.value : word.text))];
		const line = all.slice(this.startOf(all)).join(' ');
		if (TAKES_SECRET.test(line)) return 'secret';
		if (line.split(' ').every((word, i) => (i === 0 ? SHELLS.has(word) : word.startsWith('-'))) || line === '')
			return { file: 'input.sh' };
		if (/\bstack (?:deploy|up)\b/.test(line)) return { file: 'compose.yaml' };
		const file = /^(?:tee(?: -a)? |cat >+ *|docker .*config create )([^\s;&|]+)/.exec(line)?.[1];
		if (file !== undefined) return { file };
		return /^(?:cat|grep|head|tail|cut|sort|wc|awk|sed)\b/.test(line) ? (this.sinkOf(redirects) ?? outer) : 'program';
	}

	/** Returns a word without its quotes, and with stand-ins for what the shell expands. */
	private valueOf(word: Word): Excerpt {
		return word.parts ? this.joined(word.parts, /\\(.)/gs) : this.unescaped(word, /\\(.)/gs);
	}

	private unescaped({ pos, end }: Word | WordPart, escape: RegExp): Excerpt {
		return this.line.slice(pos, end).decoded(escape, ([, sign]) => sign!);
	}

	private joined(parts: readonly WordPart[], escape: RegExp): Excerpt {
		const { line, scan } = this;
		const partOf = (part: WordPart): Excerpt => {
			switch (part.type) {
				case 'SingleQuoted':
				case 'AnsiCQuoted':
					return line.slice(part.pos + part.text.indexOf("'") + 1, part.end - 1);
				case 'DoubleQuoted':
				case 'LocaleString':
					return this.joined(part.parts, /\\([$`"\\])/g);
				case 'CommandExpansion':
				case 'ProcessSubstitution':
					scanLine(
						line.slice(part.pos + (part.text.startsWith('`') ? 1 : 2), part.end - 1),
						scan,
						'program',
						this.depth + 1
					);
					return Excerpt.standIn();
				case 'ArithmeticExpansion':
					return Excerpt.standIn();
				case 'ParameterExpansion':
					if (part.operation?.type === 'Default' && /[-=]/.test(part.operation.operator))
						scan.setting(part.parameter, this.valueOf(part.operation.operand));
					return Excerpt.standIn(part.parameter.replace(/\W/g, ''));
				case 'SimpleExpansion':
					return scan.known.isVariable(part.text.slice(1), line.text[part.pos - 1] ?? '')
						? Excerpt.standIn(part.text.replace(/\W/g, ''))
						: line.slice(part.pos, part.end);
				default:
					return this.unescaped(part, escape);
			}
		};
		return Excerpt.joined(parts.map(partOf));
	}
}
