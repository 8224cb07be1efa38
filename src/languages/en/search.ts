import { units } from './page/phrases.ts';

/** Texts for the search dialog. */
export const search = {
	try: 'Type a word, such as "token" or "quorum", or part of a command.',
	terms: 'Glossary',
	steps: 'Lessons',
	count: (terms: number, steps: number): string => `${units(terms, 'term')} and ${units(steps, 'step')} found`,
	none: (typed: string): string => `No lesson contains "${typed}". Try a different word.`,
	explained: 'Steps that use this term',
	back: 'Back to the results',
	close: 'Close search'
};

export type SearchTexts = typeof search;
