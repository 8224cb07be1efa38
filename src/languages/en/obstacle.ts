/** Texts for the notice that says what keeps a learner from finishing a step. Those with a space in front follow a diagnosis. */
export const obstacle = {
	later: ' A later step needs it.',
	suspected: " That may be why you can't reach this goal.",
	rewound: "You've gone back to before an earlier step was complete. That may be why you can't reach this goal.",
	stuck: "This goal is still open, and it isn't clear why.",
	repair: ' This puts it right:',
	toStep: (step: number): string => `This takes you back to step ${step}. `,
	howRestart:
		'This puts the machines back as they were when you began the step. You keep a copy of any file that you wrote in it. ',
	useOurs: 'Start from our solution',
	howOurs:
		'This restarts the machines, and runs our solutions to the earlier steps. You keep a copy of any file that you wrote. ',
	wentBack: "You've gone back."
};

export type ObstacleTexts = typeof obstacle;
