/** Texts for the notice that says what keeps a learner from finishing a step. The first two follow a diagnosis. */
export const obstacle = {
	later: ' A later step needs it.',
	suspected: " That may be why you can't reach this goal.",
	rewound: "You've gone back to before an earlier step was complete. That may be why you can't reach this goal.",
	stuck: "This goal is still open, and Swarmlab can't tell why.",
	toStep: (step: number): string => `That was in step ${step}. `,
	howRestart: 'This resets the machines to how the step expects them. ',
	wentBack: 'The cluster has been rewound.'
};

export type ObstacleTexts = typeof obstacle;
