import { list } from './phrases.ts';

/** Texts about the current learner, shown on the contents page. */
export const learnerTexts = {
	as: (name: string, className: string): string => `You're ${name}${className && ` in ${className}`}.`,
	code: 'Progress code',
	fromOthers: (names: readonly string[]): string =>
		`Some of this progress was loaded from ${list(names.map((name) => name || 'an edited file'))}. Your files and codes will say so.`,
	notCounted: "What you do in this session doesn't count for your assignment.",
	newLearner: 'New learner',
	switch: 'Change learner',
	teachers: 'Class page for teachers'
};

export type LearnerTexts = typeof learnerTexts;
