export const predictions = {
	quiz: { title: 'Quick question', right: "That's right.", other: 'Not quite.', again: 'Pick another answer.' },
	predict: {
		before: 'What do you think will happen?',
		skip: 'Skip',
		notScored: "This isn't scored.",
		/** Comes before the machines on one side of a split. */
		side: (letter: string): string => `Side ${letter}: `,
		orPoint: 'You can also answer in the diagram.',
		/** `choices` is HTML, joined with `or`. */
		tie: (choices: string): string => `It could have been ${choices}, so each of them counts as right.`,
		/** Labels for screen readers: `kept` if the learner has answered, and `question` if not. */
		kept: 'Your prediction',
		question: 'The question',
		right: 'You predicted it.',
		notJudged: "The question is about something other than what you ran, so your answer doesn't count either way.",
		or: ' or ',
		/** Labels of a prediction's result. */
		review: { said: 'Your guess', happened: 'Answer', why: 'Why' },
		skipped: 'You skipped this question.'
	}
};
