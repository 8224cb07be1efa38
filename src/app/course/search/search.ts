import type { SheetEntry } from '../cheat-sheet/entries.ts';
import type { SearchIndex, SearchTerm } from '../../catalog/search-index.ts';
import { stem, queryWords, rephrase, splitWords, type Word } from './words.ts';

/** A text split into matching and non-matching segments. */
export type Marked = { text: string; match: boolean }[];

export interface FoundStep {
	lesson: string;
	step: string;
	/** The essay's URL, or undefined if the result is a lesson step. */
	page: string | undefined;
	title: Marked;
	lessonTitle: string;
	/** The sentence or command that matches best. */
	sentence: Marked;
	isCommand: boolean;
	/** How well the step matches. Higher is better. */
	score: number;
}

export interface FoundTerm {
	term: SearchTerm;
	name: Marked;
	text: Marked;
}

export interface FoundEntry {
	entry: SheetEntry;
	name: Marked;
}

export interface Found {
	terms: FoundTerm[];
	entries: FoundEntry[];
	steps: FoundStep[];
}

const MAX_TERMS = 4;
const MAX_ENTRIES = 5;
const MAX_STEPS = 20;
/** Maximum number of steps that are found by rephrasing the query. They are listed first. */
const MAX_REPHRASED = 3;
/**
 * Maximum number of results from optional lessons. They are listed last, with a separate limit so that other results
 * can't displace them.
 */
const MAX_OPTIONAL_STEPS = 10;

interface Passage {
	text: string;
	words: Word[];
	isCommand: boolean;
}

interface IndexedStep {
	lesson: string;
	lessonTitle: string;
	step: string;
	page: string | undefined;
	title: Passage;
	/** The lesson's title if this is its first step, and empty otherwise. */
	heading: Passage;
	passages: Passage[];
}

/**
 * Searches steps, glossary terms and cheat sheet entries. Matches whole words, stems, prefixes, and substrings of
 * Chinese text.
 */
export class Search {
	private readonly steps: IndexedStep[];
	private readonly terms: { term: SearchTerm; name: Passage; text: Passage }[];
	private readonly entries: { entry: SheetEntry; name: Passage; own: Passage }[];
	/** All indexed Chinese text, used as a dictionary to split queries into words. */
	private readonly chinese: string;

	/** @param optional IDs of the optional lessons, whose results are listed last */
	constructor(
		index: SearchIndex,
		private readonly optional: readonly string[] = [],
		entries: readonly SheetEntry[] = []
	) {
		this.entries = entries.map((entry) => ({ entry, name: passage(entry.name), own: passage(entry.searchText) }));
		this.steps = index.lessons.flatMap((lesson) =>
			lesson.steps.map((step, i) => ({
				lesson: lesson.id,
				lessonTitle: lesson.title,
				step: step.id,
				page: lesson.page,
				title: passage(step.title),
				// Index the lesson's title and summary as part of its first step.
				heading: passage(i === 0 ? lesson.title : ''),
				passages: [...(i === 0 ? [passage(lesson.summary)] : []), ...passagesOf(step.text)]
			}))
		);
		this.terms = index.terms.map((term) => ({
			term,
			name: passage(`${term.name} ${term.other}`),
			text: passage(term.text)
		}));
		const all = [
			...this.steps.flatMap(({ title, heading, passages }) => [title, heading, ...passages]),
			...this.terms.flatMap(({ name, text }) => [name, text]),
			...this.entries.map(({ name }) => name)
		];
		this.chinese = all.flatMap(({ words }) => words.flatMap((word) => (word.chinese ? [word.text] : []))).join(' ');
	}

	find(typed: string): Found {
		const wanted = this.matchesFor(typed);
		if (wanted.length === 0) return { terms: [], entries: [], steps: [] };
		// If the query is a glossary term, also search the cheat sheet for its translation, because commands and keys are
		// in English.
		const others = this.terms.flatMap(({ term }) => (term.name === typed.trim() ? [this.matchesFor(term.other)] : []));
		const rephrased = this.matchesFor(rephrase(typed) ?? '');
		const meant = this.findSteps(rephrased, rephrased.length).slice(0, MAX_REPHRASED);
		const isNew = (one: FoundStep): boolean =>
			!meant.some(({ lesson, step }) => lesson === one.lesson && step === one.step);
		return {
			terms: this.findTerms(typed, wanted),
			entries: this.findEntries([wanted, ...others]),
			steps: [...meant, ...this.findSteps(wanted, wanted.length / 2, typed.trim().toLowerCase()).filter(isNew)]
		};
	}

	private matchesFor(typed: string): WordMatch[] {
		return queryWords(typed).flatMap((word) =>
			word.chinese ? this.split(word.text).map(chineseMatch) : [wordMatch(word.text)]
		);
	}

	/**
	 * Splits a Chinese query into the longest substrings that occur in the index. Single characters are dropped as too
	 * unspecific, unless the query has only one.
	 */
	private split(text: string): string[] {
		if (text.length === 1) return [text];
		const parts: string[] = [];
		for (let from = 0; from < text.length - 1;) {
			let to = text.length;
			while (to > from + 1 && !this.chinese.includes(text.slice(from, to))) to--;
			if (to > from + 1) parts.push(text.slice(from, to));
			from = to;
		}
		// If no substring is indexed, keep the whole text so that it counts as an unmatched word.
		return parts.length > 0 ? parts : [text];
	}

	private findTerms(typed: string, wanted: readonly WordMatch[]): FoundTerm[] {
		const found = this.terms.flatMap(({ term, name, text }) => {
			// A Chinese query can contain the term without any space around it.
			const isNamed = /\p{Script=Han}{2}/u.test(term.name) && typed.includes(term.name);
			const inName = sum(wanted.map((match) => scoreOf(name, match)));
			const fits = wanted.every((match) => scoreOf(name, match) > 0 || scoreOf(text, match) > 0);
			if (!isNamed && !fits) return [];
			return [{ term, text, isNamed: isNamed || inName > 0, score: 4 * inName + (isNamed ? 2 : 0) }];
		});
		// Prefer terms whose name matches. Fall back to terms whose definition matches.
		const named = found.filter(({ isNamed }) => isNamed);
		return best(named.length > 0 ? named : found, MAX_TERMS).map(({ term, text }) => ({
			term,
			name: marked(passage(term.name), wanted),
			text: marked(text, wanted)
		}));
	}

	/**
	 * Finds the cheat sheet entries whose name contains all words of a query. Matching is strict because entries are
	 * listed above steps.
	 */
	private findEntries(queries: readonly (readonly WordMatch[])[]): FoundEntry[] {
		const found = this.entries.flatMap(({ entry, name, own }) => {
			const wanted = queries.find(
				(query) =>
					query.some((match) => scoreOf(own, match) > 0) &&
					query.every((match) => scoreOf(name, match) + scoreOf(own, match) > 0)
			);
			if (!wanted) return [];
			const score = sum(wanted.map((match) => Math.max(scoreOf(own, match), 0.8 * scoreOf(name, match))));
			// Rank topics above commands, and commands above their flags.
			const bonus = entry.isCode ? -name.words.length / 20 : 0.1;
			return [{ entry, name, wanted, score: score + bonus }];
		});
		return best(found, MAX_ENTRIES).map(({ entry, name, wanted }) => ({ entry, name: marked(name, wanted) }));
	}

	/**
	 * @param needed how many of the words a step must have
	 * @param title a step with this title ranks high, even if most of its words are too common to count
	 */
	private findSteps(wanted: readonly WordMatch[], needed: number, title?: string): FoundStep[] {
		if (wanted.length === 0) return [];
		const found = this.steps.map((place) => {
			const passages = place.passages.map((one) => wanted.map((match) => scoreOf(one, match)));
			const scores = wanted.map((match, i) =>
				Math.max(
					2 * scoreOf(place.title, match),
					1.5 * scoreOf(place.heading, match),
					...passages.map((one) => one[i]!)
				)
			);
			// Score each passage as a whole, to rank words in the same sentence above scattered words.
			const sums = passages.map((one, i) => sum(one) * (place.passages[i]!.isCommand ? 0.9 : 1));
			const closest = Math.max(0, ...sums);
			const often = Math.min(5, sums.filter((one) => one > 0).length);
			const named = place.title.text.toLowerCase() === title ? 2 : 0;
			return {
				place,
				matched: scores.filter((score) => score > 0).length,
				// Penalise essay sections, which match more easily because they are longer than steps.
				score: (sum(scores) + closest + named + often / 10) * (place.page ? 0.8 : 1),
				// Show the best passage. If only a title matches, this selects the first sentence.
				shown: place.passages[sums.indexOf(closest)] ?? place.title
			};
		});
		const max = Math.max(0, ...found.map(({ matched }) => matched));
		if (max === 0 || max < needed) return [];
		const fitting = found.filter(({ matched }) => matched === max);
		const optional = fitting.filter(({ place }) => this.optional.includes(place.lesson));
		const current = fitting.filter(({ place }) => !this.optional.includes(place.lesson));
		return [...best(current, MAX_STEPS), ...best(optional, MAX_OPTIONAL_STEPS)].map(({ place, shown, score }) => ({
			score,
			lesson: place.lesson,
			step: place.step,
			page: place.page,
			title: marked(place.title, wanted),
			lessonTitle: place.lessonTitle,
			sentence: marked(shown, wanted),
			isCommand: shown.isCommand
		}));
	}
}

/** Inserts each of `others` before the first step that matches less well, keeping the order of `steps`. */
export function mergeSteps(steps: readonly FoundStep[], others: readonly FoundStep[]): FoundStep[] {
	const merged = [...steps];
	for (const other of others) {
		const at = merged.findIndex(({ score }) => score < other.score);
		merged.splice(at < 0 ? merged.length : at, 0, other);
	}
	return merged;
}

function passage(text: string): Passage {
	return { text, words: splitWords(text), isCommand: false };
}

function passagesOf(text: string): Passage[] {
	return text.split('\n').flatMap((line) => {
		if (line.startsWith('$ ')) return [{ ...passage(line.slice(2)), isCommand: true }];
		return line.split(/(?<=[。！？])|(?<=[.!?]) (?=\S)/u).map(passage);
	});
}

/**
 * Matches indexed words against one query word. `score` ranges from 0 to 1, and `places` returns the matching ranges.
 */
interface WordMatch {
	chinese: boolean;
	score(text: string): number;
	places(text: string): { from: number; to: number }[];
}

function wordMatch(wanted: string): WordMatch {
	const root = stem(wanted);
	const known = new Map<string, number>();
	const scoreOf = (text: string): number => {
		if (text === wanted) return 1;
		if (stem(text) === root) return 0.9;
		if (wanted.length > 1 && text.startsWith(wanted)) return 0.6;
		if (root.length > 3 && text.startsWith(root)) return 0.5;
		return wanted.length > 3 && text.includes(wanted) ? 0.3 : 0;
	};
	const score = (text: string): number => {
		const before = known.get(text);
		if (before !== undefined) return before;
		const now = scoreOf(text);
		known.set(text, now);
		return now;
	};
	return { chinese: false, score, places: (text) => (score(text) > 0 ? [{ from: 0, to: text.length }] : []) };
}

function chineseMatch(wanted: string): WordMatch {
	return {
		chinese: true,
		score: (text) => (text.includes(wanted) ? 1 : 0),
		places(text) {
			const places = [];
			for (let from = text.indexOf(wanted); from >= 0; from = text.indexOf(wanted, from + 1))
				places.push({ from, to: from + wanted.length });
			return places;
		}
	};
}

function scoreOf({ words }: Passage, match: WordMatch): number {
	let score = 0;
	for (const word of words) if (word.chinese === match.chinese) score = Math.max(score, match.score(word.text));
	return score;
}

function marked({ text, words }: Passage, wanted: readonly WordMatch[]): Marked {
	const isMatch = new Uint8Array(text.length);
	for (const word of words) {
		for (const match of wanted) {
			if (word.chinese !== match.chinese) continue;
			for (const { from, to } of match.places(word.text)) isMatch.fill(1, word.at + from, word.at + to);
		}
	}
	const parts: Marked = [];
	for (let from = 0, to; from < text.length; from = to) {
		to = from + 1;
		while (to < text.length && isMatch[to] === isMatch[from]) to++;
		parts.push({ text: text.slice(from, to), match: isMatch[from] === 1 });
	}
	return parts;
}

function best<T extends { score: number }>(found: readonly T[], max: number): T[] {
	return [...found].sort((a, b) => b.score - a.score).slice(0, max);
}

function sum(numbers: readonly number[]): number {
	return numbers.reduce((total, one) => total + one, 0);
}
