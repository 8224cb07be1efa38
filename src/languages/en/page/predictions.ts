export const predictions = {
	quiz: { title: 'Quick question', right: "That's right.", other: 'Not quite.', again: 'Pick another answer.' },
	predict: {
		before: 'What do you think will happen?',
		skip: 'Skip',
		notScored: "This isn't scored.",
		/** Labels for screen readers: `kept` if the learner has answered, and `question` if not. */
		kept: 'Your prediction',
		question: 'The question',
		right: 'You predicted it.',
		notJudged: "The question is about something other than what you ran, so your answer doesn't count either way.",
		findOut: ' To find out, restart this step.',
		/** The choice is HTML. */
		youSaid: (choice: string): string => `You predicted “${choice}”.`,
		stop: '.',
		/** Labels in a lesson's list of missed predictions. */
		review: { said: 'You said', happened: 'Result', why: 'Why' },
		skipped: 'You skipped this question.'
	}
};
