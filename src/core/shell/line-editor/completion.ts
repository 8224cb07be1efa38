import { joinPath } from '../../sim/fs/paths.ts';
import type { Process } from '../../sim/process.ts';
import { builtins, KEYWORDS } from '../builtins/table.ts';
import type { ShellState } from '../shell.ts';
import type { Completion } from './line-editor.ts';
import { unlessFileError } from '../../sim/fs/files.ts';

/** Returns the tab completions at the cursor: commands, files, variables, or candidates supplied by the program. */
export function* complete(shell: ShellState, line: string, cursor: number): Process<Completion> {
	const { words, word, start, isRedirect } = splitCommand(line.slice(0, cursor));
	const variable = /\$(\{?)(\w*)$/.exec(word);
	if (variable) {
		const [whole, brace, prefix] = variable as unknown as [string, string, string];
		const before = word.slice(0, word.length - whole.length);
		const names = shell.variables.names().filter((name) => name.startsWith(prefix));
		const candidates = names.map((name) => `${before}$${brace}${name}${brace ? '}' : ''}`);
		return { start, candidates, labels: names.map((name) => `$${brace}${name}${brace ? '}' : ''}`) };
	}
	if (words.length === 0 && !isRedirect && !word.includes('/')) return plain(start, commands(shell, word));
	const actual = actualWords(shell, words);
	if (actual.length === 0 && words.length > 0 && !isRedirect) return plain(start, commands(shell, word));
	const program = actual.length > 0 && !isRedirect ? shell.machine.program(actual[0]!) : undefined;
	if (program?.complete) {
		const offered = yield* program.complete(shell.machine, actual, word);
		// Prefer the program's own completions, and fall back to file names if there are none.
		if (offered.length > 0 || word.startsWith('-')) return plain(start, [...new Set(offered)].sort());
	}
	return files(shell, word, start, words[0] === 'cd' || words[0] === 'rmdir', words.length === 0 && !isRedirect);
}

function plain(start: number, candidates: string[]): Completion {
	return { start, candidates, labels: candidates };
}

/** Strips a leading `sudo` from the command and expands its alias, if any. */
export function actualWords(shell: ShellState, words: readonly string[]): string[] {
	const [name, ...rest] = words[0] === 'sudo' ? words.slice(1) : words;
	const alias = name === undefined ? undefined : shell.aliases.get(name);
	return [...(alias === undefined ? (name === undefined ? [] : [name]) : alias.trim().split(/\s+/)), ...rest];
}

function commands(shell: ShellState, prefix: string): string[] {
	const names = [
		...shell.machine.programNames(),
		...builtins.keys(),
		...KEYWORDS,
		...shell.functions.keys(),
		...shell.aliases.keys()
	];
	return [...new Set(names)].filter((name) => name.startsWith(prefix)).sort();
}

function files(
	shell: ShellState,
	word: string,
	start: number,
	onlyDirectories: boolean,
	onlyPrograms: boolean
): Completion {
	const plainWord = unquote(word);
	const slash = plainWord.lastIndexOf('/') + 1;
	const directory = plainWord.slice(0, slash);
	const prefix = plainWord.slice(slash);
	const home = shell.variables.get('HOME') ?? '/root';
	const path = joinPath(shell.cwd, (directory || '.').replace(/^~(?=\/)/, home));
	const disk = shell.machine.files;
	const listed = unlessFileError(() => disk.list(path));
	if (!listed) return plain(start, []);
	const names = listed.filter((name) => name.startsWith(prefix) && (prefix.startsWith('.') || !name.startsWith('.')));
	const marked = names.flatMap((name) => {
		const child = `${path}/${name}`;
		const isDirectory = kindAt(shell, child) === 'directory';
		if (onlyDirectories && !isDirectory) return [];
		if (onlyPrograms && !isDirectory && (disk.stat(child).mode & 0o111) === 0) return [];
		return [isDirectory ? `${name}/` : name];
	});
	const quote = /^["']/.exec(word)?.[0];
	const candidates = marked.map((name) => {
		const whole = directory + name;
		if (quote) return quote + whole + (name.endsWith('/') ? '' : quote);
		return whole.replace(/(?!^~)[\s'"$`*?\\;&|<>()[\]{}!#]/g, '\\$&');
	});
	return { start, candidates, labels: marked };
}

function kindAt(shell: ShellState, path: string): string | undefined {
	return unlessFileError(() => shell.machine.files.stat(path).kind);
}

function unquote(word: string): string {
	return word.replace(/^["']/, '').replace(/\\(.)/g, '$1');
}

interface PartialCommand {
	/** The unquoted words before the word under the cursor. */
	words: string[];
	word: string;
	start: number;
	isRedirect: boolean;
	/** The words of each simple command before this one. */
	earlier: string[][];
}

/** Splits the last simple command in `text` into words. */
export function splitCommand(text: string): PartialCommand {
	const earlier: string[][] = [];
	let words: string[] = [];
	let word = '';
	let start = 0;
	let inWord = false;
	let quote = '';
	let isRedirect = false;
	const end = (): void => {
		if (!inWord) return;
		const plainWord = word.replace(/\\(.)|["']/g, '$1');
		if (isRedirect) isRedirect = false;
		else if (!(words.length === 0 && (/^\w+=/.test(plainWord) || COMMAND_PREFIXES.has(plainWord))))
			words.push(plainWord);
		word = '';
		inWord = false;
	};
	const begin = (at: number): void => {
		if (inWord) return;
		inWord = true;
		start = at;
	};
	for (let i = 0; i < text.length; i++) {
		const c = text[i]!;
		if (quote !== '') {
			word += c;
			if (c === quote) quote = '';
			continue;
		}
		if (c === '\\') {
			begin(i);
			word += c + (text[++i] ?? '');
		} else if (c === '"' || c === "'") {
			begin(i);
			quote = c;
			word += c;
		} else if (c === ' ' || c === '\t') end();
		else if (';|&(\n`'.includes(c) || (c === '{' && !inWord)) {
			end();
			if (words.length > 0) earlier.push(words);
			words = [];
			isRedirect = false;
		} else if (c === ')') end();
		else if (c === '<' || c === '>') {
			if (/^\d+$/.test(word)) {
				word = '';
				inWord = false;
			}
			end();
			isRedirect = true;
		} else {
			begin(i);
			word += c;
			// `$(` starts a new command, so discard the words so far.
			if (word.endsWith('$(')) words = [];
		}
	}
	return { words, word: inWord ? word : '', start: inWord ? start : text.length, isRedirect, earlier };
}

/** Words after which a command may begin. */
const COMMAND_PREFIXES = new Set(['if', 'then', 'else', 'elif', 'do', 'while', 'until', '!', 'time', '{']);
