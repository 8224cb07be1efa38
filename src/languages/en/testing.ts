/** What the page says about the tests of a step. It's loaded with the first step that has some. */
export const testing = {
	later: (count: number): string =>
		`${count === 1 ? 'The last goal is' : `The last ${count} goals are`} tested on a copy of your cluster once you've reached the rest.`,
	running: 'Testing a copy of your cluster…',
	failed: 'A test on a copy of your cluster has failed:',
	didNotLast: "On a copy of your cluster, a goal didn't last:",
	watch: 'Watch why',
	crashed: "The test couldn't be run.",
	again: 'Try again',
	copy: "You're watching the test on a copy. Your own cluster is as you left it.",
	back: 'Back to your cluster',
	lines: 'What the test did',
	untested: "A real swarm can't be copied, so this isn't tested:"
};

export type TestingWords = typeof testing;
