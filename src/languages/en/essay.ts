/** Texts for an essay's page. They're inserted at build time. */
export const essay = {
	size: (minutes: number, figures: number): string => `${minutes} minutes · ${figures} figures`,
	skip: 'Skip to the text',
	contents: 'Contents',
	dark: 'Dark theme',
	withoutScripts: 'Without JavaScript, each figure shows how its first setting ends.',
	lesson: (minutes: number): string => `Try it in a lesson · ${minutes} min`,
	deck: {
		start: 'Present',
		label: 'Slides',
		previous: 'Previous figure',
		next: 'Next figure',
		leave: 'Back to the text'
	},
	missing: "The simulation couldn't be loaded, so the figures can't be played.",
	reload: 'Reload',
	about: 'Swarmlab teaches Docker Swarm on a simulated cluster in your browser.',
	course: 'Go to the course',
	sandbox: 'Open the sandbox'
};

export type EssayTexts = typeof essay;
