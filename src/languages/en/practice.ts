/** Texts for the practice suggestions at the end of a lesson and on the start page. */
export const practice = {
	success: "You've solved the challenge",
	remember: 'Remember',
	keyPoints: 'Points to remember',
	/** Opens the predictions that the learner got wrong, a suggested incident, or both. */
	more: (hasPredictions: boolean, hasIncident: boolean): string =>
		!hasIncident
			? 'Review your predictions'
			: hasPredictions
				? 'Review your predictions, or practise'
				: 'Practise on an incident',
	following: (title: string, summary: string): string => `Next is “${title}”. ${summary}`,
	deeper: 'To go deeper: ',
	place: (section: string, article: string): string => `“${section}” in ${article}`,
	canSolve: 'You can now solve this incident:',
	hasSolved: "You've solved this incident, and can try another variant:",
	note: 'This is practice on new machines. Your progress and your earlier work are kept.',
	incident: 'Incident',
	project: (where: string): string => `Project: ${where}`,
	alsoOpen: 'Also unfinished:',
	next: 'Next lesson:',
	title: 'Practice for today',
	start: 'Practise',
	what: {
		steps: (lesson: string, count: number): string =>
			`You'll repeat ${count === 1 ? 'this step' : `${count} steps`} from “${lesson}”.`,
		challenge: (lesson: string): string => `This is the challenge from “${lesson}”.`,
		incident: (lesson: string): string => `This incident uses what you learned in “${lesson}”.`,
		variant: (): string => "You'll get another variant of this incident."
	},
	why: {
		solution: 'You looked at a solution there.',
		skipped: 'You skipped a step there.',
		hint: 'You used a hint there.',
		question: 'You missed a question there.',
		again: 'It gave you trouble last time.'
	}
};

export type PracticeTexts = typeof practice;
