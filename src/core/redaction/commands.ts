import { shellQuote } from '../formats/shell-quote.ts';
import { redactDockerArguments } from './docker-arguments.ts';
import {
	AMOUNT,
	GO_OPTIONS,
	LOCAL_HOSTS,
	SAFE_URL_PATH,
	PROGRAM_FOLDER,
	PROGRAMS,
	SHELLS,
	TOOL_SWITCHES,
	NETWORK_TOOLS,
	VERBS,
	WRAPPERS
} from './harmless.ts';
import type { Redactor } from './redactor.ts';

/**
 * Matches long options made of words, such as '--providers.docker.swarmMode', but not possible secrets such as
 * '--x7Kq'.
 */
const LONG_OPTION = /^--[a-z]+(?:[A-Z][a-z]{2,}|[._-][a-z]+)*$/;
const ASSIGNMENT = /^[A-Z_][A-Z\d_]*=[^=]/;
/** Lines with more characters than this are masked entirely. */
const MAX_LINE_LENGTH = 20_000;
const MAX_WORDS = 1000;
/**
 * Matches one shell token: whitespace, an operator or a word. An unclosed quote runs to the end. Approximating bash is
 * safe, because words are masked by default.
 */
const TOKEN =
	/((?:[ \t]|\\\n)+)|(\d?[<>]+&?\d?|\$\(|[;&|()`\n])|((?:'[^']*'?|"(?:[^"\\]|\\.)*"?|\\[^\n]|[^ \t\n;&|()<>`'"\\])+)|./gs;

/** Redacts a command's argv, which may omit the program. The result has the same length as `words`. */
export function redactArgv(words: readonly string[], redactor: Redactor): string[] {
	if (redactor.keeps()) return words.map((word) => redactor.maskSwarmKeys(word));
	if (words.length > MAX_WORDS) return words.map(() => redactor.mask);
	const shown: string[] = [];
	for (const [i, word] of words.entries()) {
		const program = programOf(word);
		if (ASSIGNMENT.test(word)) shown.push(redactor.pair(word));
		else if (WRAPPERS.has(program)) shown.push(word);
		else if (program === '') return [...shown, ...redactArguments('', words.slice(i), redactor)];
		else {
			const rest = words.slice(i + 1);
			const inContainer = (command: readonly string[]): string[] => redactArgv(command, redactor);
			const own =
				program === 'docker'
					? redactDockerArguments(rest, redactor, inContainer)
					: redactArguments(program, rest, redactor);
			return [...shown, word, ...own];
		}
	}
	return shown;
}

/** Redacts a shell command line. */
export function redactLine(line: string, redactor: Redactor): string {
	if (redactor.keeps()) return redactor.maskSwarmKeys(line);
	if (line.length > MAX_LINE_LENGTH) return redactor.mask;
	const parts: string[] = [];
	let command: { at: number; word: string }[] = [];
	const endCommand = (): void => {
		const words = command.map(({ word }) => word);
		for (const [i, shown] of redactArgv(words, redactor).entries())
			if (shown !== words[i]) parts[command[i]!.at] = quoted(shown, redactor.mask);
		command = [];
	};
	for (const [, blanks, operator, word] of line.matchAll(TOKEN)) {
		if (operator?.includes('<<')) {
			// Mask everything after a heredoc or here-string operator.
			parts.push(operator.replace(/[^<]/g, ''), ` ${redactor.mask}`);
			break;
		}
		if (word !== undefined) command.push({ at: parts.length, word: unquoted(word) });
		else if (operator !== undefined) endCommand();
		parts.push(blanks ?? operator ?? word ?? '');
	}
	endCommand();
	return parts.join('');
}

/** Quotes a word for the shell if it has special characters. Special characters within `mask` don't count. */
function quoted(word: string, mask: string): string {
	const plain = word.replaceAll(mask, 'x');
	return shellQuote(plain) === plain ? word : shellQuote(word);
}

function unquoted(word: string): string {
	const part = /'([^']*)'?|"((?:[^"\\]|\\.)*)"?|\\(.)/gs;
	return word.replace(part, (_, single?: string, double?: string, escaped?: string) => single ?? double ?? escaped!);
}

/**
 * Returns the program's name if `word` is a well-known program, either bare or in a standard bin folder. Otherwise
 * returns ''.
 */
function programOf(word: string): string {
	const at = word.lastIndexOf('/');
	const name = word.slice(at + 1);
	return PROGRAMS.has(name) && (at < 0 || PROGRAM_FOLDER.test(word.slice(0, at))) ? name : '';
}

/**
 * Redacts a program's arguments. We don't know which options take values, so any word after an option is treated as its
 * value.
 */
function redactArguments(program: string, words: readonly string[], redactor: Redactor): string[] {
	return words.map((word, i) => {
		const before = words[i - 1] ?? '';
		const option = isOption(before, program) && !isSwitch(before, program) ? before.replace(/^--?/, '') : undefined;
		if (option !== undefined && redactor.keeps(option) && !word.startsWith('-')) return redactor.maskSwarmKeys(word);
		// Keep or mask a `sh -c` script as a whole. A partly masked script could misbehave, for example by looping without
		// its `sleep`.
		if (SHELLS.has(program) && option?.endsWith('c')) return redactLine(word, redactor) === word ? word : redactor.mask;
		if (isOption(word, program) || LOCAL_HOSTS.has(word)) return word;
		const [, name = '', value = ''] = /^([^=]*)=(.*)$/s.exec(word) ?? [];
		if (isOption(name, program)) return `${name}=${redactor.value(name.replace(/^--?/, ''), value)}`;
		if (/^(?:mysql|mariadb)/.test(program) && word.startsWith('-p')) return `-p${redactor.value('p', word.slice(2))}`;
		if (option !== undefined) return redactor.value(option === 'h' ? 'host' : option, word);
		const host = word.replace(/\/.*/s, '');
		if (
			VERBS.has(word) ||
			(NETWORK_TOOLS.has(program) && redactor.isAddress(host) && SAFE_URL_PATH.test(word.slice(host.length)))
		)
			return word;
		return (program === 'sleep' || program === 'exit') && AMOUNT.test(word) ? word : redactor.value('', word);
	});
}

const isSwitch = (word: string, program: string): boolean => NETWORK_TOOLS.has(program) && TOOL_SWITCHES.test(word);

function isOption(word: string, program: string): boolean {
	return (
		/^-[A-Za-z-]?$/.test(word) ||
		LONG_OPTION.test(word) ||
		GO_OPTIONS.has(word) ||
		isSwitch(word, program) ||
		(SHELLS.has(program) && /^-[celux]{2,4}$/.test(word))
	);
}
