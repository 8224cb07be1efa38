import { shellQuote } from '../../core/formats/shell-quote.ts';
import { hiddenDockerWords } from './docker-words.ts';
import {
	AMOUNT,
	GO_OPTIONS,
	OWN_HOSTS,
	PAGE,
	PROGRAM_FOLDER,
	PROGRAMS,
	SHELLS,
	TOOL_SWITCHES,
	TOOLS,
	VERBS,
	WRAPPERS
} from './harmless.ts';
import type { Rule } from './rule.ts';

/**
 * Matches long options made of words, such as '--providers.docker.swarmMode', but not possible secrets such as
 * '--x7Kq'.
 */
const LONG_OPTION = /^--[a-z]+(?:[A-Z][a-z]{2,}|[._-][a-z]+)*$/;
const ASSIGNMENT = /^[A-Z_][A-Z\d_]*=[^=]/;
/** Lines with more characters than this are masked entirely. */
const LONGEST_LINE = 20_000;
const MOST_WORDS = 1000;
/**
 * Matches one shell token: whitespace, an operator or a word. An unclosed quote runs to the end. Approximating bash is
 * safe, because words are masked by default.
 */
const TOKEN =
	/((?:[ \t]|\\\n)+)|(\d?[<>]+&?\d?|\$\(|[;&|()`\n])|((?:'[^']*'?|"(?:[^"\\]|\\.)*"?|\\[^\n]|[^ \t\n;&|()<>`'"\\])+)|./gs;

/** Redacts a command's argv, which may omit the program. The result has the same length as `words`. */
export function hiddenWords(words: readonly string[], rule: Rule): string[] {
	if (rule.keeps()) return words.map((word) => rule.kept(word));
	if (words.length > MOST_WORDS) return words.map(() => rule.mask);
	const shown: string[] = [];
	for (const [i, word] of words.entries()) {
		const program = programOf(word);
		if (ASSIGNMENT.test(word)) shown.push(rule.pair(word));
		else if (WRAPPERS.has(program)) shown.push(word);
		else if (program === '') return [...shown, ...hiddenArguments('', words.slice(i), rule)];
		else {
			const rest = words.slice(i + 1);
			const inContainer = (command: readonly string[]): string[] => hiddenWords(command, rule);
			const own =
				program === 'docker' ? hiddenDockerWords(rest, rule, inContainer) : hiddenArguments(program, rest, rule);
			return [...shown, word, ...own];
		}
	}
	return shown;
}

/** Redacts a shell command line. */
export function hiddenLine(line: string, rule: Rule): string {
	if (rule.keeps()) return rule.kept(line);
	if (line.length > LONGEST_LINE) return rule.mask;
	const parts: string[] = [];
	let command: { at: number; word: string }[] = [];
	const endCommand = (): void => {
		const words = command.map(({ word }) => word);
		for (const [i, shown] of hiddenWords(words, rule).entries())
			if (shown !== words[i]) parts[command[i]!.at] = quoted(shown, rule.mask);
		command = [];
	};
	for (const [, blanks, operator, word] of line.matchAll(TOKEN)) {
		if (operator?.includes('<<')) {
			// Mask everything after a heredoc or here-string operator.
			parts.push(operator.replace(/[^<]/g, ''), ` ${rule.mask}`);
			break;
		}
		if (word !== undefined) command.push({ at: parts.length, word: unquoted(word) });
		else if (operator !== undefined) endCommand();
		parts.push(blanks ?? operator ?? word ?? '');
	}
	endCommand();
	return parts.join('');
}

/** Quotes a word for the shell if needed. The mask's own characters don't trigger quoting. */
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
function hiddenArguments(program: string, words: readonly string[], rule: Rule): string[] {
	return words.map((word, i) => {
		const before = words[i - 1] ?? '';
		const option = isOption(before, program) && !isSwitch(before, program) ? before.replace(/^--?/, '') : undefined;
		if (option !== undefined && rule.keeps(option) && !word.startsWith('-')) return rule.kept(word);
		// Keep or mask a `sh -c` script as a whole. A partly masked script could misbehave, for example by looping without
		// its `sleep`.
		if (SHELLS.has(program) && option?.endsWith('c')) return hiddenLine(word, rule) === word ? word : rule.mask;
		if (isOption(word, program) || OWN_HOSTS.has(word)) return word;
		const [, name = '', value = ''] = /^([^=]*)=(.*)$/s.exec(word) ?? [];
		if (isOption(name, program)) return `${name}=${rule.value(name.replace(/^--?/, ''), value)}`;
		if (/^(?:mysql|mariadb)/.test(program) && word.startsWith('-p')) return `-p${rule.value('p', word.slice(2))}`;
		if (option !== undefined) return rule.value(option === 'h' ? 'host' : option, word);
		const host = word.replace(/\/.*/s, '');
		if (VERBS.has(word) || (TOOLS.has(program) && rule.isAddress(host) && PAGE.test(word.slice(host.length))))
			return word;
		return (program === 'sleep' || program === 'exit') && AMOUNT.test(word) ? word : rule.value('', word);
	});
}

const isSwitch = (word: string, program: string): boolean => TOOLS.has(program) && TOOL_SWITCHES.test(word);

function isOption(word: string, program: string): boolean {
	return (
		/^-[A-Za-z-]?$/.test(word) ||
		LONG_OPTION.test(word) ||
		GO_OPTIONS.has(word) ||
		isSwitch(word, program) ||
		(SHELLS.has(program) && /^-[celux]{2,4}$/.test(word))
	);
}
