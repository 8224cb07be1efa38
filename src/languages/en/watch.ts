/** Texts for a lesson's film. */
export const watch = {
	title: (lesson: string): string => `Film: ${lesson}`,
	preparing: 'Simulating the lesson…',
	failed: (error: string): string =>
		`Swarmlab couldn't make this film (${error}). You can still do the lesson yourself.`,
	question: "What do you think? Your answer isn't saved.",
	skip: 'Show me',
	goingOn: (seconds: number): string => `Going on in ${seconds} s`,
	answer: (choice: string): string => `The answer: ${choice}`,
	right: (choice: string): string => `You were right: ${choice}`,
	end: "That's the end. Watching doesn't count as progress.",
	challenge: (title: string): string => `Now there's a challenge for you: "${title}".`,
	try: 'Try it yourself',
	tryWhat: 'Open the lesson at this step',
	tryChallenge: 'Try the challenge',
	exit: 'Exit',
	exitWhat: 'Stop watching, and go back to where you were',
	takenOver: {
		title: "It's your turn.",
		text: "The steps that you watched don't count as done.",
		kept: 'Your earlier work is saved separately.',
		back: 'Back to my earlier work'
	},
	left: { title: (step: string): string => `You've watched up to "${step}".`, goOn: 'Go on from there' }
};

export type WatchTexts = typeof watch;
