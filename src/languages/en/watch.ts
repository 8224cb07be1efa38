/** Texts for a lesson that plays itself. The start page's tour shares its buttons. */
export const watch = {
	controls: 'Watch controls',
	back: 'Step back',
	forward: 'Step forward',
	again: 'Replay',
	watching: 'The lesson is playing by itself.',
	typeToTakeOver: "You're watching. Type to take over.",
	paused: 'Paused. Step through with the arrows.',
	pausedWithKeys: 'Paused. Step through with PageDown and PageUp.',
	question: "What do you think? Your answer isn't saved.",
	fast: (speed: number): string => `Fast-forwarding through a wait at ${speed}× speed.`,
	end: "That's the end. Watching doesn't count as progress.",
	challenge: (title: string): string => `The next step is a challenge for you to solve: "${title}".`,
	tryChallenge: 'Try the challenge',
	takeOver: 'Take over',
	takeOverWhat: 'Continue by yourself from here',
	stop: 'Exit',
	stopWhat: 'Stop watching, and go back to where you were',
	takenOver: {
		title: "You've taken over.",
		text: "The steps that you watched don't count as done.",
		kept: 'Your earlier work is saved separately.',
		back: 'Back to my earlier work'
	}
};

export type WatchTexts = typeof watch;
