// Finds what Swarmlab can do outside its lessons, from questions in the reader's own words.
import type { SearchWords } from '../../../languages/en/search-words.ts';
import type { Route } from '../../routing/route.ts';
import { splitWords, stem } from './words.ts';

export type Ability = keyof SearchWords;

const WORDS = Object.values(
	import.meta.glob<SearchWords>('../../../languages/*/search-words.ts', { eager: true, import: 'searchWords' })
);

/** The page that has each ability. `import` is a command, so its result has instructions instead. */
export const ABILITY_ROUTES: Readonly<Record<Exclude<Ability, 'import'>, Route>> = {
	add: { page: 'sandbox' },
	setUp: { page: 'start' },
	whatIf: { page: 'sandbox' },
	puzzle: { page: 'sandbox' },
	stack: { page: 'start' },
	drill: { page: 'drill' }
};

/** Maximum number of results. They stand above the lessons, and mustn't push those out of view. */
const MAX_ABILITIES = 2;

const MACHINE_NAME = /\b(mgr|wrk|srv|vm|node|host|server|manager|worker)-?\d+\b/gi;

/** Returns a word's stem, but keeps "worker" and "server" apart from "work" and "serve". */
const rootOf = (word: string): string => /^(.+er)s?$/.exec(word)?.[1] ?? stem(word);

/** Returns the stems of a text's words, with a space before and after each. */
const stemsOf = (text: string): string =>
	` ${splitWords(text)
		.map((word) => rootOf(word.text))
		.join(' ')} `;

/**
 * Returns the abilities that a query asks for, the best first. Every language's words count, because readers mix them.
 * languages/en/search-words.ts explains their format.
 */
export function findAbilities(typed: string): Ability[] {
	// Keep Chinese apart from the Latin words that it touches, as in "compose文件".
	const query = typed.normalize('NFKC').replace(/\p{Script=Han}+/gu, ' $& ');
	// A command or a flag is a question about Docker.
	if (/^\s*docker (?!swarm|compose)|(^|\s)--\w/i.test(query)) return [];
	const stems = stemsOf(query.replace(MACHINE_NAME, 'machine'));
	const hasAny = (words: string): boolean =>
		words
			.split(' ')
			.some((word) => (/\p{Script=Han}/u.test(word) ? query.includes(word) : stems.includes(stemsOf(word))));
	const scoreOf = (ask: string): number => {
		const [wanted, unwanted] = ask.split(' ! ');
		const groups = wanted!.split(' + ');
		return groups.every(hasAny) && !(unwanted && hasAny(unwanted)) ? groups.length : 0;
	};
	return (Object.keys(WORDS[0]!) as Ability[])
		.map((id) => ({ id, score: Math.max(...WORDS.flatMap((words) => words[id].map(scoreOf))) }))
		.filter(({ score }) => score > 0)
		.sort((a, b) => b.score - a.score)
		.slice(0, MAX_ABILITIES)
		.map(({ id }) => id);
}
