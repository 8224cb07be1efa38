import type { ProgramFacts } from '../snapshot/programs.ts';
import { spellingsOf } from '../snapshot/spellings.ts';

const SHELLS = ['sh', 'bash'];

type Program = Pick<ProgramFacts, 'machine' | 'container' | 'name' | 'args'>;

/**
 * Returns a test for a pattern such as `mgr1$ docker service ps|inspect web*`. A pattern has an optional prompt, a program
 * name, and required arguments in any order. An argument that starts with `!` must be absent. A docker command that has
 * run matches in all its spellings.
 */
export function programMatcher(pattern: string): (program: Program) => boolean {
	const words = pattern
		.trim()
		.replace(/^(\S+\$\s+)?docker-compose(?!\S)/, '$1docker compose')
		.replace(/^(\S+\$\s+)?docker (?:--version|-v)$/, '$1docker help --version')
		.split(/\s+/);
	const isPlace = wordMatcher(words[0]!.endsWith('$') ? words.shift()!.slice(0, -1) : '*');
	const isName = wordMatcher(words[0] ?? '');
	return (program) => {
		const { machine, container, name, args } = program;
		const spellings = spellingsOf(program);
		// Most programs are health checks, and a step can have a thousand of them.
		if (!spellings && !isName(name) && !SHELLS.includes(name) && !name.includes(' ')) return false;
		if (![machine, container, container.replace(/\.\d+$/, '')].some(isPlace)) return false;
		const { names = [name], words: flagWords = [] } = spellings ?? {};
		const isTyped = (word: string): boolean => args.some(wordMatcher(word));
		const isSpelled = (word: string): boolean =>
			flagWords.some(wordMatcher(word)) ||
			(/^-[a-zA-Z]{2,}$/.test(word) && [...word.slice(1)].every((letter) => flagWords.includes(`-${letter}`)));
		const has = (word: string): boolean => isTyped(word) || word.split('|').some(isSpelled);
		// Something like `!*=*` is about the typed words: it would rule out every flag in some other spelling.
		const lacks = (word: string): boolean =>
			!isTyped(word) && !word.split('|').some((one) => !one.startsWith('*') && one !== '--*' && isSpelled(one));
		const fitsAs = (parts: readonly string[]): boolean =>
			parts.every((one, i) => (i === 0 ? isName : wordMatcher(words[i] ?? ''))(one)) &&
			words.slice(parts.length).every((word) => (word.startsWith('!') ? lacks(word.slice(1)) : has(word)));
		const script = SHELLS.includes(name) && !args.includes('-c') && args.find((argument) => !argument.startsWith('-'));
		return names.some((one) => fitsAs(one.split(' '))) || (!!script && fitsAs([script.replace(/^.*\//m, '')]));
	};
}

export const matchesProgram = (program: Program, pattern: string): boolean => programMatcher(pattern)(program);

/** Returns a test for `|`-separated alternatives, each of which may start or end with a `*` wildcard. */
function wordMatcher(pattern: string): (word: string) => boolean {
	const tests = pattern.split('|').map((one): ((word: string) => boolean) => {
		const text = one.replace(/^\*|\*$/g, '');
		if (one.startsWith('*')) return one.endsWith('*') ? (word) => word.includes(text) : (word) => word.endsWith(text);
		return one.endsWith('*') ? (word) => word.startsWith(text) : (word) => word === text;
	});
	return (word) => tests.some((test) => test(word));
}
