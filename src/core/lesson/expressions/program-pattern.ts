import type { ProgramFacts } from '../snapshot/programs.ts';
import { spellingsOf } from '../snapshot/spellings.ts';

const SHELLS = ['sh', 'bash'];

/**
 * Matches a program against a pattern such as `mgr1$ docker service ps|inspect web*`. A pattern has an optional prompt,
 * a program name, and required arguments in any order. An argument that starts with `!` must be absent. A docker
 * command that has run matches in all its spellings.
 */
export function matchesProgram(
	program: Pick<ProgramFacts, 'machine' | 'container' | 'name' | 'args'>,
	pattern: string
): boolean {
	const { machine, container, name, args } = program;
	const { names = [name], words: flagWords = [] } = spellingsOf(program) ?? {};
	const words = pattern
		.trim()
		.replace(/^(\S+\$\s+)?docker-compose(?!\S)/, '$1docker compose')
		.replace(/^(\S+\$\s+)?docker (?:--version|-v)$/, '$1docker help --version')
		.split(/\s+/);
	const place = words[0]!.endsWith('$') ? words.shift()!.slice(0, -1) : '*';
	if (![machine, container, container.replace(/\.\d+$/, '')].some((one) => matchesWord(one, place))) return false;
	const isTyped = (word: string): boolean => args.some((argument) => matchesWord(argument, word));
	const isSpelled = (word: string): boolean =>
		flagWords.some((one) => matchesWord(one, word)) ||
		(/^-[a-zA-Z]{2,}$/.test(word) && [...word.slice(1)].every((letter) => flagWords.includes(`-${letter}`)));
	const has = (word: string): boolean => isTyped(word) || word.split('|').some(isSpelled);
	// Something like `!*=*` is about the typed words: it would rule out every flag in some other spelling.
	const lacks = (word: string): boolean =>
		!isTyped(word) && !word.split('|').some((one) => !one.startsWith('*') && one !== '--*' && isSpelled(one));
	const fitsAs = (parts: readonly string[]): boolean =>
		parts.every((one, i) => matchesWord(one, words[i] ?? '')) &&
		words.slice(parts.length).every((word) => (word.startsWith('!') ? lacks(word.slice(1)) : has(word)));
	const script = SHELLS.includes(name) && !args.includes('-c') && args.find((argument) => !argument.startsWith('-'));
	return names.some((one) => fitsAs(one.split(' '))) || (!!script && fitsAs([script.replace(/^.*\//m, '')]));
}

/** Matches a word against `|`-separated alternatives, each of which may start or end with a `*` wildcard. */
function matchesWord(word: string, pattern: string): boolean {
	return pattern.split('|').some((one) => {
		const text = one.replace(/^\*|\*$/g, '');
		if (one.startsWith('*')) return one.endsWith('*') ? word.includes(text) : word.endsWith(text);
		return one.endsWith('*') ? word.startsWith(text) : word === text;
	});
}
